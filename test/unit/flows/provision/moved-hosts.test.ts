// What provision plans for hosts with new addresses, and the wrong diagnoses that it refuses.
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { AppError } from '../../../../src/errors/app-error.js';
import { decideProvision } from '../../../../src/flows/provision.js';
import { withMovedHosts } from '../../../../src/flows/provision/moved-hosts.js';
import type { FactsByHost, HostFacts } from '../../../../src/model/facts.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import type { HostSession } from '../../../../src/model/session.js';
import { resolveCluster } from '../../../../src/plan/resolve/resolve.js';
import { textOf } from '../../../support/faults/moved-data.js';
import { read } from '../../../support/fixtures/evidence.js';
import { dirOf, fileOf, freshHost } from '../../../support/fixtures/facts.js';
import { changeHost, kraftCluster, kraftFacts } from '../../../support/fixtures/kraft-facts.js';
import { readsOf } from '../../../support/fixtures/reads.js';

const OLD = ['old1', 'old2', 'old3'];
const NEW = ['new1', 'new2', 'new3'];
const DIR = '/home/fams/kafka-controller';
const REWRITE = 'stop:moved voter-endpoints(quorum) prepare start:controller start:kafka';

const deployedAt = (hosts: readonly string[]): FactsByHost => kraftFacts(kraftCluster({ hosts }).resolved);

/** The services run, but listen on nothing. */
function movedTo(hosts: readonly string[]): FactsByHost {
  const before = [...deployedAt(OLD.slice(0, hosts.length)).values()];
  return new Map(hosts.map((host, i) => [host, { ...(before[i] ?? freshHost(host)), host, listeners: [], names: {} }]));
}

const changeAll = (facts: FactsByHost, change: (i: number) => Partial<HostFacts>): FactsByHost =>
  new Map([...facts].map(([name, host], i) => [name, { ...host, ...change(i) }]));

const failWith = (code: AppError['code']) => (): Promise<never> => Promise.reject(new AppError(code, code, { todo: [] }));
const unanswered = failWith('WIRE_FAILED');

function decideFor(
  hosts: readonly string[],
  facts = movedTo(hosts),
  dial: HostSession['dial'] = unanswered,
  limit: readonly string[] = [],
): ReturnType<typeof withMovedHosts> {
  const { cluster, bundles, trust } = kraftCluster({ hosts }).resolved;
  const resolved = resolveCluster(cluster, bundles, facts, {}, '', trust);
  const unused = (): never => expect.unreachable();
  const live: LiveCluster = {
    signal: new AbortController().signal,
    isReachable: (host) => facts.has(host),
    session: (host) => ({ host, label: host, lost: undefined, dial, run: unanswered, put: unused, follow: unused, close: unused }),
    dial: unanswered,
  };
  const reads = readsOf({ reach: new Map(), facts: new Map([...facts].map(([name, host]) => [name, read(host)])) }, resolved, live);
  return withMovedHosts({ resolved, facts, reads, factErrors: new Map(), metadata: { ok: false, reason: 'down' } }, { limit }, (observed) =>
    Promise.resolve(decideProvision(observed)),
  );
}

/** @returns the refusals, or else the stages and their risks */
async function planFor(...args: Parameters<typeof decideFor>): Promise<string> {
  const { refusals, stages } = await decideFor(...args);
  if (refusals.length > 0) return textOf(refusals);
  return stages.map(({ id, actions }) => id + actions.flatMap(({ risks }) => risks.map(({ name }) => `(${name})`)).join('')).join(' ');
}

it.each([
  ['all hosts have moved', NEW],
  ['two of three have moved', ['old1', 'new2', 'new3']],
  ['two have swapped their addresses', ['old1', 'old3', 'old2']],
  ['one of two has moved', ['old1', 'new2']],
])('stops all nodes and writes the log before any config if %s', async (_, hosts) => {
  expect(await planFor(hosts)).toContain(REWRITE);
});

it.each([[['new1']], [['old1', 'old2', 'new3']]])('leaves the log to Kafka for %j', async (hosts) => {
  expect(await planFor(hosts)).toMatch(/^stop:moved prepare start:controller /);
});

it.each([1, 2])('resumes after %i hosts have got their new configs', async (count) => {
  const facts = new Map([...movedTo(NEW), ...[...deployedAt(NEW)].slice(0, count)]);
  expect(await planFor(NEW, facts)).toContain(count === 1 ? REWRITE : 'stop:moved prepare start:controller');
});

it('needs a majority of the controllers', async () => {
  expect(await planFor(NEW, new Map([...movedTo(NEW)].slice(1)))).toContain(REWRITE);
  expect(await planFor(NEW, new Map([...movedTo(NEW)].slice(2)))).toContain('found that of 1 of 3');
  expect(await planFor(['new1'], new Map([...movedTo(NEW)].slice(0, 1)))).toContain('their number, from 3 to 1');
});

it('prefers moving one host at a time while the previous addresses work', async () => {
  const listening = changeAll(movedTo(NEW), (i) => ({
    listeners: [9094, 9095].map((port) => ({ address: OLD[i] ?? '', port, uid: 1, user: 'fams', pid: null, command: null })),
  }));
  expect(await planFor(NEW, listening, () => Promise.resolve(new PassThrough()))).toContain('one controller at a time');
  const renamed = changeAll(movedTo(NEW), (i) => ({ names: { [NEW[i] ?? '']: OLD.slice(i, i + 1) } }));
  expect(await planFor(NEW, renamed)).toContain('one controller at a time');
  expect(await planFor(NEW, listening)).toContain(REWRITE);
});

it('ignores another service at a previous address, but not a probe that could not be sent', async () => {
  expect(await planFor(NEW, movedTo(NEW), () => Promise.resolve(new PassThrough()))).toContain(REWRITE);
  await expect(planFor(NEW, movedTo(NEW), failWith('HOST_LOST'))).rejects.toThrow('HOST_LOST');
});

it('refuses a mistyped address that leads to a broker of another cluster with the same name', async () => {
  const hosts = [...OLD, 'typo'];
  const mixed = new Map([...deployedAt(hosts), ...[...deployedAt([...NEW, 'typo'])].slice(3)]);
  const meta = fileOf(`cluster.id=${'x'.repeat(22)}\n`, 0o640);
  const facts = changeHost(mixed, 'typo', ({ files }) => ({ files: { ...files, '/home/fams/kafka-logs/meta.properties': meta } }));
  expect(await planFor(hosts, facts)).toContain('on typo uses the metadata quorum new1');
});

it('refuses an unmounted disk, the data of another cluster, and --limit', async () => {
  const unmounted = changeHost(movedTo(NEW), 'new2', ({ dirs }) => ({ dirs: { ...dirs, [DIR]: dirOf([]) } }));
  expect(await planFor(NEW, unmounted)).toContain('Check that its disk is mounted');
  const meta = fileOf(`cluster.id=${'x'.repeat(22)}\n`, 0o640);
  const foreign = changeHost(movedTo(NEW), 'new2', ({ files }) => ({ files: { ...files, [`${DIR}/meta.properties`]: meta } }));
  expect(await planFor(NEW, foreign)).toContain(`${DIR} on new2 belongs to the Kafka cluster xxx`);
  expect(await planFor(NEW, movedTo(NEW), unanswered, ['new1'])).toContain('without --limit');
});

it('warns and asks before it writes to the metadata log', async () => {
  const { warnings, confirmation } = await decideFor(NEW, movedTo(NEW), unanswered, []);
  expect([warnings?.join(), confirmation]).toEqual([expect.stringContaining('which Kafka does not support'), 'Write to the metadata log?']);
});
