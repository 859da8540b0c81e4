// Random histories of three applications and the example job: edits, moves, removals, upgrades, and runs by name or in full, some killed.
// Invariant: `launch NAME` changes no process, assignment or file of another service. The plans are the real ones.
import { expect, it } from 'vitest';
import { NO_DEPLOYMENTS } from '../../src/model/deployments.js';
import { planApplications } from '../../src/features/applications/plan/launch.js';
import { parseInventory } from '../../src/inventory/parse.js';
import type { ComponentName } from '../../src/model/cluster.js';
import type { HostFacts } from '../../src/model/facts.js';
import type { Action } from '../../src/model/plan/action.js';
import { applicationComponentOf, applicationNameOf, isApplication } from '../../src/model/queries/applications.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import { componentTierFilter, filterComponents } from '../../src/plan/component-filter.js';
import { planLaunch } from '../../src/plan/plan.js';
import { resolveCluster } from '../../src/plan/resolve/resolve.js';
import { planSelectedLaunch } from '../../src/plan/selection.js';
import { componentSpecs } from '../../src/registry/specs.js';
import { declaredSoftwareVersions } from '../../src/run/assumed.js';
import { HOSTS } from '../support/applications/fixtures.js';
import { dirOf, fileOf, freshHost, runningService } from '../support/fixtures/facts.js';
import { Random } from './random.js';

const SEEDS = Array.from({ length: process.env['FAMS_OPS_FULL'] === '1' ? 60 : 4 }, (_, i) => i + 1);
const NAMES = ['bill', 'bill-run', 'mail'] as const;

interface Process {
  readonly host: string;
  readonly component: ComponentName;
  /** The files and the software that it was started with. */
  readonly paths: readonly string[];
}

class History {
  readonly declared = new Map<string, object>();
  /** By bundle name. */
  readonly digests = new Map<string, string>();
  private readonly facts = new Map<string, HostFacts>(HOSTS.map((host) => [host, freshHost(host)]));
  private readonly addresses = new Map<string, string>();
  private readonly processes = new Map<string, Process>();

  /** @returns the actions, of which it applies the first `steps`; null if the plan is refused */
  launch(names: readonly string[] | undefined, steps = Infinity): readonly Action[] | null {
    const { facts, addresses } = this;
    const only = names?.map(applicationComponentOf);
    const tier = this.resolve();
    const plans = [
      only === undefined ? { ...planLaunch(tier, facts), refusals: [] } : planSelectedLaunch(tier, facts, only),
      planApplications(tier, facts, { kind: 'znodes', addresses }, {}, only),
    ];
    if (plans.some(({ refusals }) => refusals.length > 0)) return null;
    const actions = plans.flatMap(({ stages }) => stages).flatMap((stage) => stage.actions);
    const others = [...this.processes.values()].filter(({ component }) => only?.every((one) => one !== component));
    for (const action of actions.slice(0, steps)) {
      const path = action.kind === 'bundle' ? action.use.dir : 'path' in action ? action.path : '';
      const harmed = others.filter(
        ({ host, component, paths }) => component === action.component || (host === action.host && paths.includes(path)),
      );
      expect(harmed, action.summary).toEqual([]);
      if (only !== undefined) expect([...only, 'spark-master', 'spark-worker']).toContain(action.component);
      const host = facts.get(action.host) ?? freshHost(action.host);
      facts.set(action.host, { ...host, ...this.apply(action, host, tier) });
    }
    return actions;
  }

  private resolve(): ResolvedCluster {
    const applications = [...this.declared].map(([name, keys]) => ({ name, file: `${name}.jar`, ...keys }));
    const text = JSON.stringify({ cluster: 'fams', hosts: HOSTS, spark: { storage: '/mnt/shared' }, applications });
    const { cluster } = parseInventory(text, '/project/fams.yaml', { home: '/home/operator', specs: componentSpecs });
    const bundles = Object.entries(declaredSoftwareVersions(cluster)).map(
      ([name, one]) => [name, { ...one, digest: this.digests.get(name) ?? '' }] as const,
    );
    return filterComponents(
      // The model writes no deployment record, so its applications would count as those of an earlier release.
      { ...resolveCluster(cluster, Object.fromEntries(bundles), this.facts), deploymentRecord: NO_DEPLOYMENTS },
      componentTierFilter(componentSpecs, 'streaming'),
    );
  }

  private apply(action: Action, facts: HostFacts, { placed }: ResolvedCluster): Partial<HostFacts> {
    const { host, component } = action;
    const { files, services, applications = [] } = facts;
    const layout = placed.find(({ instance }) => instance.component === component && instance.host.name === host)?.layout;
    switch (action.kind) {
      case 'dir':
        return { dirs: { ...facts.dirs, [action.path]: dirOf([], { mode: action.mode }) } };
      case 'file':
        return { files: { ...files, [action.path]: fileOf(action.text, action.mode) } };
      case 'secret':
        return { secrets: { [action.path]: { kind: 'there', mode: 0o600, owner: 'fams', sha256: action.sha256 } } };
      case 'bundle':
        return { bundles: { ...facts.bundles, [action.use.dir]: { kind: 'ours', digest: action.use.bundle.digest, intact: true } } };
      case 'service-start':
      case 'service-restart': {
        const paths = layout === undefined ? [] : [...layout.files.map(({ path }) => path), ...layout.bundles.map(({ dir }) => dir)];
        this.processes.set(`${host}/${component}`, { host, component, paths });
        return {
          services: { ...services, [component]: runningService(action.service.fingerprint) },
          files: { ...files, [layout?.stateFile ?? '']: fileOf(JSON.stringify({ state: 'running', pid: 101, at: '' }), 0o600) },
          applications: [...new Set([...applications, component])].filter(isApplication),
        };
      }
      case 'service-stop':
        return { services: { ...services, [component]: runningService('', { state: 'stopped', pid: null, supervisorPid: null }) } };
      case 'application-uninstall':
        this.processes.delete(`${host}/${component}`);
        return {
          services: Object.fromEntries(Object.entries(services).filter(([name]) => name !== component)),
          applications: applications.filter((one) => one !== component),
        };
      case 'application-assign':
        if (action.address === null) this.addresses.delete(applicationNameOf(component));
        else this.addresses.set(applicationNameOf(component), action.address);
        return {};
      default:
        return {};
    }
  }

  /** Lets an application crash. @returns the components for which the next plan waits only briefly */
  limitedAfterCrashOf(name: string, only?: readonly string[]): readonly string[] {
    const crashed = { [applicationComponentOf(name)]: runningService('', { state: 'starting', fingerprint: null, isRetrying: true }) };
    const facts = new Map([...this.facts].map(([host, one]) => [host, { ...one, services: { ...one.services, ...crashed } }]));
    const { stages } = planApplications(this.resolve(), facts, { kind: 'znodes', addresses: this.addresses }, {}, only);
    return stages.flatMap(({ after }) => after).flatMap(({ component, timeout }) => (timeout === undefined ? [] : [component]));
  }

  isInstalled(name: string): boolean {
    return [...this.processes.values()].some(({ component }) => component === applicationComponentOf(name));
  }
}

it.each(SEEDS)('launch NAME leaves the other services alone (seed %i)', (seed) => {
  const random = new Random(seed);
  const history = new History();
  let hasPendingUpgrade = false;
  for (let step = 0; step < 15; step += 1) {
    for (const name of NAMES) {
      if (random.chance(0.4)) history.declared.set(name, { host: random.pick(HOSTS), ...(random.chance(0.5) && { type: 'java' }) });
      if (random.chance(0.3)) history.digests.set(`app-${name}.code`, String(step));
      if (random.chance(0.1)) history.declared.delete(name);
    }
    if (random.chance(0.15)) {
      history.digests.set(random.pick(['jobs', 'spark']), String(step));
      hasPendingUpgrade = true;
    }
    const names = random.chance(0.2) ? undefined : [random.pick(NAMES), random.pick(NAMES)];
    const isKilled = random.chance(0.3);
    const actions = history.launch(names, isKilled ? random.between(0, 40) : Infinity);
    if (actions === null) expect([names !== undefined, hasPendingUpgrade]).toEqual([true, true]);
    if (actions === null || isKilled) continue;
    hasPendingUpgrade &&= names !== undefined;
    expect(history.launch(names, 0)).toEqual([]);
    for (const name of names ?? NAMES) expect(history.isInstalled(name)).toBe(history.declared.has(name));
  }
});

it('starts Spark only for an application that needs it', () => {
  const history = new History();
  history.declared.set('bill', {}).set('mail', { type: 'java' });
  const startedBy = (name: string) =>
    new Set(history.launch([name])?.flatMap(({ kind, component }) => (kind === 'service-start' ? [component] : [])));
  expect(startedBy('mail')).toEqual(new Set(['app-mail']));
  expect(startedBy('bill')).toEqual(new Set(['spark-master', 'spark-worker', 'app-bill']));
});

it('waits only briefly for a crashing application, unless it is named or has changed', () => {
  const history = new History();
  history.declared.set('bill', {}).set('mail', {});
  history.launch(undefined);
  expect(history.limitedAfterCrashOf('bill')).toEqual(['app-bill']);
  expect(history.limitedAfterCrashOf('bill', ['app-bill'])).toEqual([]);
  history.digests.set('app-bill.code', 'fixed');
  expect(history.limitedAfterCrashOf('bill')).toEqual([]);
});
