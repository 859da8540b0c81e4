// Choosing, distributing and protecting the cluster secret.
import { describe, expect, it } from 'vitest';
import { specs } from '../../support/fixtures/specs.js';
import type { HostFacts, SecretFileFacts } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { filterComponents, componentTierFilter } from '../../../src/plan/component-filter.js';
import { unprefixedSecretRefusals } from '../../../src/plan/migrations/spark-secret.js';
import { planLaunch } from '../../../src/plan/plan.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import { deployedSecretHash, exposedSecretRefusals } from '../../../src/plan/secret.js';
import { resolvedFor } from '../../support/fixtures/cluster.js';
import { provisioned, runningService } from '../../support/fixtures/facts.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const PATH = '/home/fams/.fams-ops/fams/conf/spark.secret';
const NEW = 'ab'.repeat(32);
const OLD = 'cd'.repeat(32);

const { cluster, bundles } = resolvedFor({
  hosts: HOSTS.map((address, i) => ({
    address,
    roles: ['zookeeper', 'kafka', 'spark-worker', ...(i === 0 ? (['spark-master', 'calculator'] as const) : [])],
  })),
});
const launched = (secret: string): ResolvedCluster =>
  filterComponents(resolveCluster(cluster, bundles, new Map(), {}, secret), componentTierFilter(specs, 'streaming'));

const secretFile = (sha256: string, changes: Partial<Extract<SecretFileFacts, { kind: 'there' }>> = {}): SecretFileFacts => ({
  kind: 'there',
  mode: 0o600,
  owner: 'fams',
  sha256,
  ...changes,
});

/** Facts of hosts launched with `secret`; `files` overrides the secret file per host. */
const factsWith = (secret: string, ...files: readonly SecretFileFacts[]): ReadonlyMap<string, HostFacts> =>
  new Map(
    [...provisioned(launched(secret))].map(([host, facts], i) => {
      const file = files[i] ?? secretFile(secret);
      const services = Object.entries(facts.services).map(([name, service]) => [
        name,
        { ...service, javaOptions: `-javaagent:x=${secret},y` },
      ]);
      return [host, { ...facts, secrets: { [PATH]: file }, services: Object.fromEntries(services) as HostFacts['services'] }];
    }),
  );

const summaries = (secret: string, facts: ReadonlyMap<string, HostFacts>) =>
  planLaunch(launched(secret), facts).stages.map(({ id, width, actions }) => [id, width, actions.map(({ id: action }) => action)]);

describe('the cluster secret', () => {
  it('is the most common one, the first on a tie, and null if no host has one', () => {
    const assumed = launched('');
    expect(deployedSecretHash(assumed, factsWith(OLD, secretFile(NEW), secretFile(OLD), secretFile(OLD)))).toBe(OLD);
    expect(deployedSecretHash(assumed, factsWith(OLD, secretFile(NEW), secretFile(OLD), { kind: 'absent' }))).toBe(NEW);
    expect(deployedSecretHash(assumed, factsWith(OLD, { kind: 'absent' }, { kind: 'absent' }, { kind: 'absent' }))).toBeNull();
  });

  it('is written only to hosts that lack it', () => {
    expect(summaries(OLD, factsWith(OLD))).toEqual([]);
    expect(summaries(OLD, factsWith(OLD, secretFile(OLD), { kind: 'absent' }))).toEqual([['prepare', 'all', [`10.0.0.2/secret/${PATH}`]]]);
  });

  it('restarts all Spark instances at once when it changes, since old and new reject each other, and is not printed', () => {
    const stages = planLaunch(launched(NEW), factsWith(OLD)).stages;
    expect(stages.map(({ id, width }) => [id, width])).toEqual([
      ['prepare', 'all'],
      ['secret:spark-master', 'all'],
      ['secret:spark-worker', 'all'],
      ['secret:calculator', 'all'],
    ]);
    expect(stages[2]?.actions.map(({ summary }) => summary)).toEqual(
      HOSTS.map(() => 'restart spark-worker: it is running without the current cluster secret'),
    );
  });

  it('does not prevent a rolling restart for other file changes', () => {
    const facts = new Map(
      [...factsWith(OLD)].map(([host, hostFacts]) => [
        host,
        { ...hostFacts, services: { ...hostFacts.services, 'spark-worker': runningService('older', { javaOptions: OLD }) } },
      ]),
    );
    expect(summaries(OLD, facts).map(([id, width]) => [id, width])).toEqual([['roll:spark-worker', 'one']]);
  });

  it.each([
    ['is accessible to other users (mode 640)', `chmod 600 ${PATH}`, { mode: 0o640 }],
    ['is owned by root instead of fams', `chown fams ${PATH}`, { owner: 'root' }],
  ])('is refused if it %s', (fault, command, changes) => {
    expect(exposedSecretRefusals(launched(OLD), factsWith(OLD, secretFile(OLD), secretFile(OLD, changes)))).toEqual([
      expect.objectContaining({
        code: 'DATA_REFUSED',
        message: `The cluster secret on 10.0.0.2 ${fault}.`,
        todo: expect.arrayContaining([expect.stringContaining(command)]) as unknown,
      }),
    ]);
    expect(exposedSecretRefusals(launched(OLD), factsWith(OLD))).toEqual([]);
  });
});

it.each([
  ['4.3.0', 65, OLD, 1],
  ['4.3.0', 65, NEW, 0],
  ['4.3.0', 68, OLD, 0],
  ['1.3.1', 65, OLD, 0],
])('launch keeps a secret without a prefix only on Spark 1.3 (%s, %i bytes, %#)', (version, bytes, wanted, count) => {
  const software = { ...cluster.software, spark: { ...cluster.software.spark, version } };
  const facts = factsWith(OLD, ...HOSTS.map(() => secretFile(OLD, { bytes })));
  const refusals = unprefixedSecretRefusals({ ...launched(wanted), cluster: { ...cluster, software } }, facts);
  expect(refusals.map(({ todo }) => todo.join())).toEqual(Array(count).fill(expect.stringContaining('launch --new-secret')));
});
