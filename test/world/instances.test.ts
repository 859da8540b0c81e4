// Random histories of a service with several instances: updates, versions that fail on some hosts, crashes, other hosts, and killed runs.
// Invariants: no run stops the last ready instance; no version starts before its `before` has succeeded; a failed update leaves no instance
// on the new version; and a complete run leaves nothing to do. The plan, the stages, the gates and the application's executors are real.
import { expect, it } from 'vitest';
import { applyStages } from '../../src/apply/apply-stages.js';
import type { ApplyContext } from '../../src/apply/context.js';
import { catchAsFailedResult, runUntilFirstFailure, type ExecutorResult } from '../../src/apply/executors/executor.js';
import { AppError } from '../../src/errors/app-error.js';
import { applicationExecutors } from '../../src/features/applications/flows/executors.js';
import { withPreparation } from '../../src/features/applications/flows/launch.js';
import { planApplications } from '../../src/features/applications/plan/launch.js';
import { NO_DEPLOYMENTS } from '../../src/model/deployments.js';
import type { Action, Stage } from '../../src/model/plan/action.js';
import type { ResolvedCluster } from '../../src/model/resolved.js';
import type { HostSession } from '../../src/model/session.js';
import { componentTierFilter, filterComponents } from '../../src/plan/component-filter.js';
import { planLaunch } from '../../src/plan/plan.js';
import { resolveCluster } from '../../src/plan/resolve/resolve.js';
import { componentSpecs } from '../../src/registry/specs.js';
import { declaredSoftwareVersions } from '../../src/run/assumed.js';
import { refuseUnacceptedRisks } from '../../src/run/reconcile/risks.js';
import { clusterWith, HOSTS } from '../support/applications/fixtures.js';
import { contextOf } from '../support/fakes/apply-context.js';
import { COMPONENT, InstanceHost, type Surroundings } from './instance-host.js';
import { Random } from './random.js';

const SEEDS = Array.from({ length: process.env['FAMS_OPS_FULL'] === '1' ? 300 : 15 }, (_, i) => i + 1);
const KILLED = new AppError('INTERRUPTED', 'The run was killed.', { todo: [] });

class History implements Surroundings {
  readonly hosts: readonly InstanceHost[];
  readonly violations: string[] = [];
  /** `CODE HOST`, or `CODE before`. */
  readonly failures = new Set<string>();
  declared: readonly string[] = HOSTS.slice(0, 2);
  code = 'v0';
  private readonly base = contextOf({}).context;
  private readonly migrated = new Set<string>();
  private addresses: readonly string[] = [];
  private stepsLeft = Infinity;
  private readonly mutate: (stage: Stage) => Stage;

  /** @param mutate breaks the plan, to show that the invariants notice */
  constructor(mutate = (stage: Stage): Stage => stage) {
    this.mutate = mutate;
    const cluster = clusterWith(null, { kafka: '0.8.2.1' });
    this.hosts = cluster.hosts.map((host) => new InstanceHost(host, cluster, this));
  }

  now = (): number => this.base.clock.now();
  crashes = (code: string, host: string): boolean => this.failures.has(`${code} ${host}`);
  passTime = (): Promise<void> => this.base.clock.sleep(10_000);

  runBefore(code: string): boolean {
    if (!this.crashes(code, 'before')) this.migrated.add(code);
    return this.migrated.has(code);
  }

  onStart(code: string): void {
    if (!this.migrated.has(code)) this.violations.push(`${code} has started before its "before" succeeded`);
  }

  plan(): { readonly resolved: ResolvedCluster; readonly stages: readonly Stage[] } {
    const application = { type: 'command', hosts: this.declared, before: ['migrate'] };
    const cluster = clusterWith(application, { kafka: '0.8.2.1' });
    const facts = new Map(this.hosts.filter(({ isReachable }) => isReachable).map((host) => [host.name, host.facts()]));
    const bundles = Object.entries(declaredSoftwareVersions(cluster)).map(
      ([name, one]) => [name, { ...one, digest: name === `${COMPONENT}.code` ? this.code : '' }] as const,
    );
    const whole = { ...resolveCluster(cluster, Object.fromEntries(bundles), facts), deploymentRecord: NO_DEPLOYMENTS };
    const resolved = filterComponents(whole, componentTierFilter(componentSpecs, 'streaming'));
    const addresses = new Map(this.addresses.length === 0 ? [] : [['totals', this.addresses.join()]]);
    const plan = planApplications(resolved, facts, { kind: 'znodes', addresses }, {});
    return { resolved, stages: [...withPreparation(planLaunch(resolved, facts).stages, plan), ...plan.stages].map(this.mutate) };
  }

  /** @returns the code of its error, or `ok` */
  async launch(steps = Infinity): Promise<string> {
    const { resolved, stages } = this.plan();
    this.stepsLeft = steps;
    try {
      refuseUnacceptedRisks(stages, []);
      await applyStages(stages, this.contextOf(resolved));
      return 'ok';
    } catch (error) {
      if (!(error instanceof AppError) || error.code === 'BUG') throw error;
      return this.stepsLeft < 0 ? KILLED.code : error.code;
    }
  }

  private step(name: string): InstanceHost {
    const host = this.hosts.find((one) => one.name === name && one.isReachable);
    if (host === undefined) throw new Error(`${name} cannot be reached`);
    if (--this.stepsLeft < 0) throw KILLED;
    return host;
  }

  private apply(action: Action): Promise<ExecutorResult> {
    const host = this.step(action.host);
    const stops = action.kind === 'service-stop' || action.kind === 'service-restart';
    if (stops && host.isReady && !this.hosts.some((other) => other !== host && other.isReady))
      this.violations.push(`"${action.summary}" on ${host.name} has stopped the last ready instance`);
    if (action.kind === 'application-instances')
      this.addresses = [...this.addresses.filter((one) => !action.removed.includes(one)), ...(action.added === null ? [] : [action.added])];
    host.apply(action);
    return Promise.resolve({ result: 'changed' });
  }

  private contextOf(resolved: ResolvedCluster): ApplyContext {
    const unused = (): never => {
      throw new Error('the model only runs scripts');
    };
    const session = (host: string): HostSession => ({
      ...{ host, label: host, lost: undefined, put: unused, follow: unused, dial: unused, close: unused },
      run: (script, args) =>
        Promise.resolve().then(() => ({ kind: 'exit', code: 0, stdout: this.step(host).run(script, args), stderr: '', truncated: false })),
    });
    const modelled = {
      run: (actions: readonly Action[]) => runUntilFirstFailure(actions, (one) => catchAsFailedResult(() => this.apply(one))),
    };
    return {
      ...this.base,
      resolved,
      sink: () => undefined,
      live: { ...this.base.live, session, isReachable: (name) => this.hosts.some((one) => one.name === name && one.isReachable) },
      executors: {
        ...this.base.executors,
        ...applicationExecutors({}),
        ...{ dir: modelled, file: modelled, bundle: modelled, 'application-instances': modelled, 'application-uninstall': modelled },
        ...{ 'service-start': modelled, 'service-restart': modelled, 'service-stop': modelled },
      },
    };
  }
}

function disturb(history: History, random: Random, step: number): void {
  if (random.chance(0.6)) history.code = `v${step}`;
  if (history.code === `v${step}` && random.chance(0.4))
    for (const where of random.pick<readonly string[]>([['before'], HOSTS, [random.pick(HOSTS)]]))
      history.failures.add(`${history.code} ${where}`);
  const spared = random.pick([...HOSTS, '']);
  if (random.chance(0.25)) history.declared = HOSTS.filter((host) => host !== spared);
  for (const host of history.hosts) {
    if (random.chance(0.2)) host.crash();
    if (host.name !== HOSTS[0]) host.isReachable = random.chance(0.9);
  }
}

async function checkHistory(seed: number, history: History): Promise<void> {
  const random = new Random(seed);
  expect(await history.launch()).toBe('ok');
  for (let step = 1; step <= 12; step += 1) {
    disturb(history, random, step);
    if (random.chance(0.7)) await history.passTime();
    const instances = history.hosts.filter(({ name, isReachable }) => isReachable && history.declared.includes(name));
    const runsNewCode = (host: InstanceHost): boolean => host.isRunning && host.current?.code === history.code;
    const wasDeployed = instances.some(runsNewCode);
    const outcome = await history.launch(random.chance(0.35) ? random.between(0, 60) : Infinity);
    const situation = `step ${step}: ${outcome}`;
    expect(history.violations, situation).toEqual([]);
    if (outcome === 'SERVICE_FAILED' && !wasDeployed) expect(instances.filter(runsNewCode), situation).toEqual([]);
    if (outcome !== 'ok') continue;
    expect(
      instances.filter((host) => !host.isReady || !runsNewCode(host)).map(({ name }) => name),
      situation,
    ).toEqual([]);
    expect(
      history.plan().stages.flatMap(({ actions }) => actions.map(({ summary }) => summary)),
      situation,
    ).toEqual([]);
  }
  history.code = 'last';
  for (const host of history.hosts) host.isReachable = true;
  expect([await history.launch(), history.violations]).toEqual(['ok', []]);
  expect(history.hosts.filter(({ isReady }) => isReady).map(({ name }) => name)).toEqual(history.declared);
}

it.each(SEEDS)('a service keeps a ready instance (seed %i)', (seed) => checkHistory(seed, new History()));

const without =
  (kind: Action['kind']) =>
  (stage: Stage): Stage => ({ ...stage, actions: stage.actions.filter((action) => action.kind !== kind) });

it.each<[string, (stage: Stage) => Stage]>([
  ['"before"', without('application-before')],
  ['the pins', without('application-pin')],
  ['the way back', (stage) => ({ ...stage, reverts: [] })],
])('the histories fail for a plan without %s', async (_, mutate) => {
  const checkAll = async (): Promise<void> => {
    for (const seed of SEEDS) await checkHistory(seed, new History(mutate));
  };
  await expect(checkAll()).rejects.toMatchObject({ name: 'AssertionError' });
});
