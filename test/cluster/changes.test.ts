// Slips in the inventory on a real broker. kcat counts what is left.
import { copyFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { PlanWarning } from '../../src/model/plan/consequence.js';
import { describeGenerations } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import type { TestInventory } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

type Config = Readonly<Record<string, string>>;

const KEPT = { 'retention.ms': '30d' };
const CHECK = { 'log.retention.check.interval.ms': '1000' };

const edited = (orders: Config, state: Config = { 'cleanup.policy': 'compact' }, broker: Config = {}): TestInventory => ({
  kafka: { config: { ...CHECK, ...broker } },
  topics: [
    { name: 'orders', partitions: 1, config: orders },
    { name: 'state', partitions: 1, config: state },
  ],
});

const lossesIn = (warnings: readonly Pick<PlanWarning, 'text' | 'needsConfirmation'>[] = []): readonly string[] =>
  warnings.filter(({ needsConfirmation }) => needsConfirmation).map(({ text }) => text);

describeGenerations(
  'slips in the inventory',
  { hosts: 1, deploy: 'nothing', inventory: { streaming: false } },
  ({ bed, generation, fams, kcat }) => {
    const refused = async (...inventory: Parameters<typeof edited>): Promise<readonly string[]> => {
      await fams.writeInventory(edited(...inventory));
      const error = await fams.fail(
        2,
        'QUESTION_UNANSWERED',
        'provision',
        '--allow',
        'downtime',
        '--allow',
        'quorum',
        '--allow',
        'min-isr',
      );
      expect(error.what).toContain('Nothing was changed');
      return lossesIn(error.warnings);
    };

    it('a wrong unit is measured, and changes nothing without a confirmation', async () => {
      await fams.writeInventory(edited(KEPT));
      await fams.succeed('provision');
      await kcat.produceKeyed(
        'orders',
        Array.from({ length: 1000 }, (_, i) => `${i % 10}:${i}`),
      );
      await kcat.produceKeyed(
        'state',
        Array.from({ length: 100 }, (_, i) => `${i}:${i}`),
      );
      const group = ['-X', 'group.id=billing', '-X', 'topic.offset.store.method=broker', '-X', 'topic.auto.offset.reset=earliest'];
      const consumer = [
        'kcat',
        '-C',
        '-b',
        `${bed.address(1)}:9092`,
        ...generation.kcat,
        ...group,
        '-t',
        'orders',
        '-o',
        'stored',
        '-c',
        '100',
      ];
      expect((await bed.operator(consumer)).code).toBe(0);
      expect(await refused({ 'retention.ms': '30' })).toEqual([
        'orders: retention 30 d -> 30 ms deletes about 1,000 of 1,000 records; the group billing has not read 900',
      ]);
    });

    it('so are a size, a cleanup policy and a broker default', async () => {
      expect(await refused({ ...KEPT, 'retention.bytes': '50' })).toEqual([
        expect.stringMatching(/^orders: retention.bytes .* of 1,000 records/),
      ]);
      expect(await refused({ ...KEPT, 'cleanup.policy': 'compact' }, { 'retention.ms': '1s' })).toEqual([
        expect.stringContaining('orders: cleanup.policy delete -> compact deletes about 990 of 1,000'),
        expect.stringMatching(/^state: cleanup.policy compact -> delete .* deletes up to 100 of 100/),
      ]);
      expect(await refused({}, undefined, { 'log.retention.ms': '168' })).toEqual([
        expect.stringContaining('orders: retention 30 d -> 168 ms (the broker default) deletes about 1,000 of 1,000'),
      ]);
      // The restart of the only broker is refused first, and that must not hide the loss.
      expect((await fams.fail(5, 'RISK_REFUSED', 'provision')).todo).toContainEqual(expect.stringContaining('deletes about 1,000'));
    });

    it.skipIf(generation === KAFKA_4)('another partition count for the offsets topic is refused, also on a stopped cluster', async () => {
      await fams.writeInventory(edited(KEPT, undefined, { 'offsets.topic.num.partitions': '50' }));
      const remedy = ['Set offsets.topic.num.partitions: 3 under kafka.config.'];
      expect((await fams.fail(5, 'DATA_REFUSED', 'plan')).todo).toEqual(remedy);
      await fams.succeed('stop');
      expect((await fams.fail(5, 'DATA_REFUSED', 'provision')).todo).toEqual(remedy);
      await fams.writeInventory(edited(KEPT, undefined, { 'offsets.topic.num.partitions': '3' }));
      await fams.succeed('provision');
    });

    it('a shorter retention that deletes nothing needs no confirmation, and the earlier inventory is an old one only in another checkout', async () => {
      await fams.writeInventory(edited({ 'retention.ms': '7d', 'min.cleanable.dirty.ratio': '1' }));
      expect((await fams.succeed('provision')).result).toMatchObject({ changes: 1 });
      await fams.succeed('plan', '--exit-code');
      await fams.writeInventory(edited(KEPT));
      expect((await fams.succeed('plan')).result.warnings).toBeUndefined();
      const colleague = new Fams(bed, 'colleague');
      copyFileSync(fams.inventory, colleague.inventory);
      const { warnings } = (await colleague.succeed('plan')).result;
      expect(warnings).toMatchObject([{ kind: 'superseded-inventory', needsConfirmation: false }]);
      await fams.succeed('provision');
      expect((await fams.succeed('plan')).result.warnings).toBeUndefined();
    });

    it('records that were to be kept for ever need a confirmation before they can expire', async () => {
      expect(await refused(KEPT, {})).toEqual([
        expect.stringMatching(/^state: .* nothing yet, but up to 100 existing records .* will expire$/),
      ]);
    });

    it('a new topic shows its retention, and more partitions warn only if there are records', async () => {
      const inventory = (partitions: number): TestInventory => ({
        ...edited(KEPT),
        topics: [
          { name: 'orders', partitions, config: KEPT },
          { name: 'state', partitions: 1, config: { 'cleanup.policy': 'compact' } },
          { name: 'payments', partitions, config: { 'retention.ms': '604800' } },
        ],
      });
      await fams.writeInventory(inventory(1));
      const { actions, warnings } = (await fams.succeed('provision')).result;
      expect(actions.map(({ summary }) => summary)).toEqual([expect.stringContaining('retention 10 min')]);
      expect(warnings).toMatchObject([{ text: 'payments: each record will be kept for only 10 min', needsConfirmation: false }]);
      await fams.writeInventory(inventory(2));
      expect((await fams.succeed('plan')).result.warnings?.map(({ text }) => text)).toEqual([
        expect.stringMatching(/^orders: .* keys move/),
      ]);
      await fams.writeInventory(edited(KEPT));
      await fams.succeed('provision');
    });

    it('a stopped cluster counts as a loss, and starts without a question if nothing is shortened', async () => {
      await fams.succeed('stop');
      expect(await refused({ 'retention.ms': '29d' })).toEqual([
        expect.stringMatching(/^orders: retention 30 d -> 29 d .* counts as a loss$/),
      ]);
      await fams.writeInventory(edited(KEPT));
      await fams.succeed('provision');
      expect(await kcat.consume('orders')).toHaveLength(1000);
    });

    it('--yes deletes what the plan has said', async () => {
      await fams.writeInventory(edited({ 'retention.ms': '30' }));
      const { result } = await fams.run('provision', '--yes');
      expect(lossesIn(result.warnings)).toEqual([expect.stringContaining('1,000 of 1,000')]);
      await expect.poll(() => kcat.begins('orders', 1), { timeout: 120_000 }).toEqual([1000]);
    });
  },
);
