// The controllers block the address of a replaced host, from the first file written until the address is used again.
import { describe, expect, it } from 'vitest';
import { readProperties } from '../../../../../src/service-files/formats/properties-parser.js';
import type { FactsByHost } from '../../../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../../../src/model/resolved.js';
import { replacedHostNotes } from '../../../../../src/kafka/kraft/plan/replaced-hosts.js';
import { formerHostnames, replacedHostIps } from '../../../../../src/kafka/kraft/quorum/replaced-hosts.js';
import { fileOf, freshHost } from '../../../../support/fixtures/facts.js';
import { changeHost, kraftCluster, kraftFacts, stagesFor, type KraftOptions } from '../../../../support/fixtures/kraft-facts.js';

const KEY = 'max.connections.per.ip.overrides';
const withThird = (address: string): KraftOptions => ({
  hosts: ['10.0.0.1', '10.0.0.2', { address, ids: { kafka: 2, controller: 3003 } }],
});
const running = (options: KraftOptions, facts?: FactsByHost): FactsByHost => kraftFacts(kraftCluster(options, facts).resolved);
const BEFORE = running(withThird('10.0.0.3'));
const AFTER = running(withThird('10.0.0.4'), BEFORE);

const limitsOf = ({ placed }: ResolvedCluster, component = 'controller'): readonly (string | undefined)[] => [
  ...new Set(
    placed
      .filter(({ instance }) => instance.component === component)
      .map(({ layout }) => readProperties(layout.files.find(({ path }) => path === layout.config?.path)?.text ?? '').get(KEY)),
  ),
];

describe('the address of a replaced host', () => {
  it('is blocked by every controller and by no broker', () => {
    const { resolved, facts } = kraftCluster(withThird('10.0.0.4'), BEFORE);
    expect([limitsOf(resolved), limitsOf(resolved, 'kafka')]).toEqual([['10.0.0.3:0'], [undefined]]);
    expect(replacedHostNotes(resolved, facts)).toEqual([expect.stringContaining('block connections from replaced hosts: 10.0.0.3')]);
  });

  it('stays blocked if the run is killed at any point', () => {
    const first = kraftCluster(withThird('10.0.0.4'), BEFORE);
    const stages = stagesFor(first);
    // Hosts are prepared in parallel, so any of them may be ahead.
    for (const order of [1, -1]) {
      let { facts } = first;
      for (const action of stages.flatMap(({ actions }) => actions.toSorted((a, b) => order * a.host.localeCompare(b.host)))) {
        if (action.kind !== 'file' || !action.path.endsWith('.properties')) continue;
        facts = changeHost(facts, action.host, ({ files }) => ({ files: { ...files, [action.path]: fileOf(action.text, action.mode) } }));
        expect(replacedHostIps(first.resolved, facts), action.id).toEqual(['10.0.0.3']);
      }
    }
    expect(stages.slice(0, 2).map(({ id }) => id)).toEqual(['prepare', 'rosters']);
  });

  it('stays blocked after the replacement, and after the next one', () => {
    expect(limitsOf(kraftCluster(withThird('10.0.0.4'), AFTER).resolved)).toEqual(['10.0.0.3:0']);
    expect(limitsOf(kraftCluster(withThird('10.0.0.5'), AFTER).resolved)).toEqual(['10.0.0.3:0,10.0.0.4:0']);
  });

  it('is unblocked before a new controller starts there', () => {
    const back = kraftCluster(withThird('10.0.0.3'), AFTER);
    expect(limitsOf(back.resolved)).toEqual(['10.0.0.4:0']);
    const services = stagesFor(back)
      .flatMap(({ actions }) => actions)
      .filter(({ kind, component }) => kind.startsWith('service-') && component === 'controller');
    expect(services.map(({ kind, host, risks }) => [kind, host, risks.map(({ name }) => name)])).toEqual([
      ['service-restart', '10.0.0.1', ['quorum']],
      ['service-restart', '10.0.0.2', ['quorum']],
      ['service-start', '10.0.0.3', []],
    ]);
  });

  it('is resolved if it was a DNS name, with a note if that fails', () => {
    const named = running(withThird('old.example'));
    const unresolved = kraftCluster(withThird('10.0.0.4'), named);
    expect(formerHostnames(unresolved.resolved, named.get('10.0.0.1') ?? freshHost(''))).toEqual(['old.example']);
    expect(replacedHostNotes(unresolved.resolved, unresolved.facts)).toEqual([
      expect.stringContaining('cannot block the replaced host old'),
    ]);
    const resolvable = changeHost(named, '10.0.0.1', () => ({ names: { 'old.example': ['10.0.0.3', '127.0.1.1'] } }));
    expect(limitsOf(kraftCluster(withThird('10.0.0.4'), resolvable).resolved)).toEqual(['10.0.0.3:0']);
  });

  it("is merged with the inventory's own limits, which take precedence", () => {
    const limited = (value: string) =>
      limitsOf(kraftCluster({ ...withThird('10.0.0.4'), settings: { controller: { config: { [KEY]: value } } } }, BEFORE).resolved);
    expect([limited('10.0.0.9:5'), limited('10.0.0.3:100')]).toEqual([['10.0.0.9:5,10.0.0.3:0'], ['10.0.0.3:100']]);
  });
});

it('blocks no address if a host moved with its data, or its replacement resolves to the same IP address', () => {
  const moved = new Map([...BEFORE, ['10.0.0.4', BEFORE.get('10.0.0.3') ?? freshHost('')]]);
  expect(limitsOf(kraftCluster(withThird('10.0.0.4'), moved).resolved)).toEqual([undefined]);
  const sameIp = changeHost(BEFORE, '10.0.0.1', () => ({ names: { 'new.example': ['10.0.0.3'] } }));
  expect(limitsOf(kraftCluster(withThird('new.example'), sameIp).resolved)).toEqual([undefined]);
});
