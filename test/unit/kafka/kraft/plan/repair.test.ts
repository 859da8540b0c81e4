// An empty or truncated meta.properties or quorum-state is detected, reported and repaired without endangering the quorum.
import { describe, expect, it } from 'vitest';
import { buildCheckEvidence, perHostEvidenceEntry } from '../../../../../src/model/checks/evidence.js';
import { facts as factsSource } from '../../../../../src/model/checks/check.js';
import type { FactsByHost } from '../../../../../src/model/facts.js';
import { findDamagedKraftFiles } from '../../../../../src/kafka/kraft/damaged-files.js';
import { checkDirsBeforeStart } from '../../../../../src/plan/refusals/directories.js';
import { deployedPki } from '../../../../../src/kafka/kraft/security/pki.js';
import { planRestart } from '../../../../../src/plan/services.js';
import { hostIdentity } from '../../../../../src/verify/checks/identity.js';
import { fileOf, runningService } from '../../../../support/fixtures/facts.js';
import { changeHost, kraftCluster, kraftFacts, stagesFor, type KraftOptions } from '../../../../support/fixtures/kraft-facts.js';
import { textOf } from '../../../../support/faults/moved-data.js';

const [A, B, C] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const [ONE, THREE] = [{ hosts: [A] }, { hosts: [A, B, C] }];
const BROKER_META = '/home/fams/kafka-logs/meta.properties';
const CONTROLLER_META = '/home/fams/kafka-controller/meta.properties';
const CONTROLLER_STATE = '/home/fams/kafka-controller/__cluster_metadata-0/quorum-state';
const STATE = '{"leaderId":3001,"leaderEpoch":4,"votedId":-1,"votedDirectoryId":"AAAAAAAAAAAAAAAAAAAAAA","data_version":1}';

const withText = (facts: FactsByHost, host: string, path: string, text: string): FactsByHost =>
  changeHost(facts, host, ({ files }) => ({ files: { ...files, [path]: fileOf(text, 0o640) } }));

/** Facts after a power loss on all hosts: everything is stopped, and the file is empty on `hosts`. */
function afterPowerLoss(options: KraftOptions, path: string, hosts: readonly string[]): FactsByHost {
  const off = runningService('', { state: 'stopped', pid: null });
  const stopped = new Map(
    [...kraftFacts(kraftCluster(options).resolved)].map(([name, host]) => [name, { ...host, services: { kafka: off, controller: off } }]),
  );
  return hosts.reduce<FactsByHost>((facts, host) => withText(facts, host, path, ''), stopped);
}

/** Lists the formats, starts and stops of one component, with the gates that precede them. */
const stepsOf = (options: KraftOptions, facts: FactsByHost, component: string): readonly string[] =>
  stagesFor(kraftCluster(options, facts)).flatMap(({ actions, before = [], width }) => {
    const steps = actions.flatMap((action) => {
      if (action.component !== component) return [];
      if (action.kind !== 'format') return action.kind.startsWith('service-st') ? [`${action.kind} ${action.host} ${width}`] : [];
      const { voterId, quorumState } = action.format.repair ?? {};
      const words = [action.dirs.length > 0 && (voterId === null ? 'new id' : 'own id'), quorumState && 'reset', action.risks[0]?.name];
      return [`repair ${action.host}: ${words.filter(Boolean).join(', ')}`];
    });
    return steps.length === 0 ? [] : [...before.map(({ hosts }) => `await ${hosts.join(' ')}`), ...steps];
  });

describe('a damaged file', () => {
  const { resolved } = kraftCluster(ONE);
  const healthy = withText(kraftFacts(resolved), A, CONTROLLER_STATE, STATE);
  const found = (facts: FactsByHost): readonly string[] =>
    resolved.placed.flatMap(({ layout }) => findDamagedKraftFiles(layout, facts.get(A)).map(({ path }) => path));

  it.each([BROKER_META, CONTROLLER_META, CONTROLLER_STATE])('is detected wherever %s is truncated', (path) => {
    const file = healthy.get(A)?.files[path];
    const text = file?.kind === 'file' ? (file.text ?? '').trimEnd() : '';
    expect(found(withText(healthy, A, path, text))).toEqual([]);
    for (let end = 0; end < text.length; end++)
      for (const rest of ['', '\0'.repeat(text.length - end)]) {
        const facts = withText(healthy, A, path, text.slice(0, end) + rest);
        expect(found(facts), text.slice(0, end)).toEqual([path]);
        expect(deployedPki(resolved, facts).clusterId).toBe(resolved.trust?.clusterId);
      }
  });

  it('is ignored if it belongs to another cluster', () => {
    expect(found(withText(healthy, A, BROKER_META, `cluster.id=${'x'.repeat(22)}\nnode.`))).toEqual([]);
  });

  it('is reported by verify, and by start and restart before they change anything', () => {
    const facts = withText(healthy, A, BROKER_META, '');
    const { resolved: want } = kraftCluster(ONE, facts);
    const evidence = buildCheckEvidence([
      perHostEvidenceEntry(factsSource, new Map([...facts].map(([name, value]) => [name, { ok: true, value }]))),
    ]);
    expect(hostIdentity.judge({ evidence, resolved: want, hosts: [A], placed: want.placed })).toMatchObject([
      { status: 'crit', message: `${A}:${BROKER_META} is empty: kafka cannot start with it` },
    ]);
    const stages = planRestart(want, facts, () => true, []);
    expect(textOf(checkDirsBeforeStart(want, facts, stages))).toMatch(/meta\.properties is empty\.\nRun "fams-ops provision"/);
  });
});

describe('provision', () => {
  it('gives only the damaged log directory of a broker a new id', () => {
    const options = { ...ONE, settings: { kafka: { dirs: { 'log.dirs': ['/d1', '/d2'] } } } };
    const facts = afterPowerLoss(options, '/d2/meta.properties', [A]);
    expect(stepsOf(options, facts, 'kafka')).toEqual([`repair ${A}: new id`, `service-start ${A} all`]);
    const formats = stagesFor(kraftCluster(options, facts)).flatMap(({ actions }) => actions.filter(({ kind }) => kind === 'format'));
    expect(formats).toMatchObject([{ dirs: ['/d2'] }]);
  });

  it.each([CONTROLLER_META, CONTROLLER_STATE])('lets a controller rejoin only once the others have a quorum: %s', (path) => {
    expect(stepsOf(THREE, afterPowerLoss(THREE, path, [C]), 'controller')).toEqual([
      `service-start ${A} all`,
      `service-start ${B} all`,
      `await ${A} ${B}`,
      `repair ${C}: new id, reset`,
      `service-start ${C} all`,
    ]);
  });

  it('keeps the directory id of the only controller', () => {
    expect(stepsOf(ONE, afterPowerLoss(ONE, CONTROLLER_META, [A]), 'controller')[0]).toBe(`repair ${A}: own id`);
    expect(stepsOf(ONE, afterPowerLoss(ONE, CONTROLLER_STATE, [A]), 'controller')[0]).toBe(`repair ${A}: reset`);
  });

  it('asks for --allow quorum where most controllers are damaged', () => {
    const steps = stepsOf(THREE, afterPowerLoss(THREE, CONTROLLER_META, [B, C]), 'controller');
    expect(steps.slice(0, 2)).toEqual([`repair ${B}: own id, quorum`, `repair ${C}: own id, quorum`]);
  });

  it('stops a node that is still serving as in a rolling restart', () => {
    const listener = { address: C, port: 9094, uid: 5000, user: 'fams', pid: 101, command: 'java' };
    const serving = changeHost(kraftFacts(kraftCluster(THREE).resolved), C, () => ({ listeners: [listener] }));
    expect(stepsOf(THREE, withText(serving, C, BROKER_META, ''), 'kafka')).toEqual([
      `service-stop ${C} one`,
      `repair ${C}: new id`,
      `service-start ${C} all`,
    ]);
  });
});
