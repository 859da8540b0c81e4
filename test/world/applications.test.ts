// Random histories of one application: moves, removals, resets, changes of the storage, lost hosts that return, and runs that are killed.
// Invariants: two copies work at once only after a plan has warned of it; a copy starts without state only after a reset, and never with an
// old checkpoint; and a complete run leaves nothing to do. The plan is the real one; the hosts and the assignments are modelled here.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { applicationPathsOf, checkpointOf } from '../../src/features/applications/model/paths.js';
import { relocateApplications } from '../../src/features/applications/model/placement.js';
import { certificateNameOf } from '../../src/features/applications/model/principals.js';
import type { Assignments } from '../../src/features/applications/plan/assignments.js';
import { deployedApplicationsOf } from '../../src/features/applications/plan/deployed.js';
import { planApplications } from '../../src/features/applications/plan/launch.js';
import type { CredentialsAndAcls } from '../../src/model/acls.js';
import type { Cluster, Host } from '../../src/model/cluster.js';
import type { HostFacts } from '../../src/model/facts.js';
import type { Action } from '../../src/model/plan/action.js';
import { EMPTY_SECURITY_STATE, subtractAcls } from '../../src/model/queries/acls.js';
import { resolveCluster } from '../../src/plan/resolve/resolve.js';
import { declaredSoftwareVersions } from '../../src/run/assumed.js';
import { clusterWith, HOSTS } from '../support/applications/fixtures.js';
import { fileOf, freshHost, runningService } from '../support/fixtures/facts.js';
import { Random } from './random.js';
import { formatResetRequest } from '../../src/features/applications/model/changes.js';
import { applicationsOf } from '../../src/features/applications/model/settings.js';
import { parseStamp } from '../../src/features/applications/model/stamp.js';
import { decideStart, type CheckpointRecord } from './launcher.js';

const SEEDS = Array.from({ length: process.env['FAMS_OPS_FULL'] === '1' ? 400 : 20 }, (_, i) => i + 1);
const COMPONENT = 'app-totals';

interface Machine {
  readonly host: Host;
  isReachable: boolean;
  isInstalled: boolean;
  /** The files that its process has loaded; null if it is stopped. */
  process: { readonly fingerprint: string; readonly checkpoint: string } | null;
  /** A copy that has lost its assignment on an unreachable host works until its lease has ended, or it reaches Kafka 4. */
  isWorking: boolean;
  stamp: string | null;
  reset: string | null;
}

class History {
  readonly machines: readonly Machine[];
  /** Whether the application was removed while a host with its stamp was unreachable. Declared again, it is a new one. */
  isForgotten = false;
  private readonly kafka: '4.4.0' | '0.8.2.1';
  private cluster: Cluster;
  private security: CredentialsAndAcls = EMPTY_SECURITY_STATE;
  private znode: string | null = null;
  /** The checkpoints with content, by place. A start id is the number of starts by then. */
  private readonly checkpoints = new Map<string, CheckpointRecord>();
  /** Whether a reset was confirmed since the last start. `unseen`: a later `launch` could not reach the host with the request. */
  private pendingReset: 'none' | 'seen' | 'unseen' = 'none';
  /** Whether a `launch` since the last start could not reach the assigned host. */
  private hasLostItsHost = false;
  private hasWarnedOfTwoCopies = false;
  private version = 0;

  constructor(kafka: History['kafka']) {
    this.kafka = kafka;
    this.cluster = clusterWith(null, { kafka });
    this.machines = this.cluster.hosts.map((host) => ({
      host,
      isReachable: true,
      isInstalled: false,
      process: null,
      isWorking: false,
      stamp: null,
      reset: null,
    }));
  }

  declare(host: string | null, storage: string | undefined): void {
    this.cluster = clusterWith(host === null ? null : { host }, { kafka: this.kafka, storage });
  }

  /** @returns the actions, of which it applies the first `steps`; null if the plan is refused */
  launch(steps: number): readonly Action[] | null {
    const reachable = this.machines.filter(({ isReachable }) => isReachable);
    const facts = new Map(reachable.map((machine) => [machine.host.name, this.factsOf(machine)]));
    const cluster = relocateApplications(this.cluster, (host) => facts.has(host));
    const resolved = resolveCluster(cluster, declaredSoftwareVersions(cluster), facts);
    const isAssigned = this.machines.some((machine) => this.isAssigned(machine));
    this.isForgotten ||= !isAssigned && this.machines.some(({ stamp, isReachable }) => stamp !== null && !isReachable);
    this.hasLostItsHost ||= this.machines.some((machine) => !machine.isReachable && this.isAssigned(machine));
    const assignments: Assignments =
      this.kafka === '4.4.0'
        ? { kind: 'acls', security: this.security }
        : { kind: 'znodes', addresses: new Map(this.znode === null ? [] : [['totals', this.znode]]) };
    const { stages, refusals, notes } = planApplications(resolved, facts, assignments, {});
    if (refusals.length > 0) return null;
    this.hasWarnedOfTwoCopies ||= notes.some((note) => note.includes('may still run on its previous host'));
    if (this.pendingReset === 'seen' && this.machines.some(({ reset, isReachable }) => reset !== null && !isReachable))
      this.pendingReset = 'unseen';
    const [deployed] = deployedApplicationsOf(resolved, facts);
    for (const machine of reachable) machine.isInstalled ||= machine.host.name === deployed?.host?.host;
    const actions = stages.flatMap((stage) => stage.actions);
    for (const action of actions.slice(0, steps)) {
      for (const machine of reachable.filter(({ host }) => host.name === action.host))
        this.apply(action, machine, deployed?.checkpoint ?? '');
      this.work();
    }
    return actions;
  }

  /** `applications reset`, which leaves its request for the next start. */
  reset(): void {
    const [application] = applicationsOf(this.cluster);
    const target = this.machines.find(({ host, isReachable }) => isReachable && host.name === application?.host);
    if (application === undefined || target === undefined) return;
    const request = formatResetRequest(checkpointOf(application, this.cluster, target.host), {
      start: parseStamp(target.stamp)?.isMoved === false ? (parseStamp(target.stamp)?.start ?? '') : '',
      at: this.version,
    });
    for (const machine of this.machines.filter(({ isReachable }) => isReachable))
      Object.assign(machine, { process: null, isWorking: false, stamp: null, reset: null });
    target.reset = request;
    this.pendingReset = this.machines.some(({ stamp }) => stamp !== null) ? 'unseen' : 'seen';
  }

  private apply(action: Action, machine: Machine, checkpoint: string): void {
    if (action.kind === 'service-start' || action.kind === 'service-restart')
      machine.process = { fingerprint: action.service.fingerprint, checkpoint };
    if (action.kind === 'service-stop') machine.process = null;
    if (action.kind.startsWith('service-')) machine.isWorking = false;
    if (action.kind === 'file') machine.stamp = action.text.trim();
    if (action.kind === 'application-requests') machine.reset = action.reset;
    if (action.kind === 'application-uninstall') {
      expect(machine.process).toBeNull();
      machine.isInstalled = false;
      if (!action.keepsStamp) Object.assign(machine, { stamp: null, reset: null });
    }
    const { acls, managedUsers } = this.security;
    if (action.kind === 'user-rights') {
      const { user, toCreate, toDelete } = action.change;
      this.security = {
        ...this.security,
        acls: [...subtractAcls(acls, toDelete), ...toCreate],
        managedUsers: [...new Set([...managedUsers, user])],
      };
    }
    if (action.kind === 'application-assign') {
      const isKept = (user: string): boolean => !action.fenced.includes(user);
      this.security = { ...this.security, acls: acls.filter(({ user }) => isKept(user)), managedUsers: managedUsers.filter(isKept) };
      this.znode = action.address;
      if (action.awaitsLostCopy) this.passTime();
    }
  }

  private isAssigned({ host }: Machine): boolean {
    return this.kafka === '4.4.0'
      ? this.security.acls.some(({ user }) => user === `CN=${certificateNameOf('totals', host)}`)
      : this.znode === host.address;
  }

  /** The operator copies the newest checkpoint to the local disk of this host. */
  copyCheckpointTo({ host }: Machine): void {
    const newest = [...this.checkpoints].find(([place, { startedAt }]) => startedAt === this.version && place.includes(':'));
    if (newest === undefined || this.machines.some(({ process }) => process !== null)) return;
    this.checkpoints.set(newest[0].replace(/^[^:]*/, host.name), newest[1]);
  }

  /** Ends the leases. Kafka 4 has none, so a copy that is cut off goes on unless it shares its checkpoint's storage. */
  passTime(): void {
    for (const machine of this.machines)
      machine.isWorking &&=
        this.isAssigned(machine) ||
        (this.kafka === '4.4.0' && !machine.isReachable && machine.process?.checkpoint.startsWith('/home/') === true);
  }

  /** Every process that its launcher would not hold back starts to work. */
  work(): void {
    for (const machine of this.machines) {
      if (machine.process === null || machine.isWorking || !this.isAssigned(machine)) continue;
      const { checkpoint } = machine.process;
      const place = checkpoint.startsWith('/home/') ? `${machine.host.name}:${checkpoint}` : checkpoint;
      const found = this.checkpoints.get(place);
      const { stamp, host } = machine;
      const reset = machine.reset?.startsWith(`${checkpoint}\n`) === true ? machine.reset : null;
      const decision = decideStart({ host: host.address, record: found, hasState: found !== undefined, hasOffsets: false, stamp, reset });
      if (reset !== null) machine.reset = null;
      if (decision !== 'resumes' && decision !== 'starts-empty') continue;
      // Nothing tells how old a copy from a lost host is, so the operator who has put it there is trusted.
      const isTrusted =
        this.isForgotten ||
        (decision === 'resumes' && stamp !== null && [undefined, 'lost'].includes(parseStamp(stamp)?.start) && this.hasLostItsHost);
      if (decision === 'starts-empty')
        expect(isTrusted || this.version === 0 || this.pendingReset !== 'none', 'the state is lost').toBe(true);
      else if (!isTrusted) expect([found?.startedAt, this.pendingReset === 'seen']).toEqual([this.version, false]);
      this.version += 1;
      this.pendingReset = 'none';
      this.hasLostItsHost = false;
      this.checkpoints.set(place, { cluster: 'c', host: host.address, start: String(this.version), startedAt: this.version });
      machine.stamp = `${checkpoint}\n${this.version}`;
      machine.isWorking = true;
    }
    const working = this.machines.filter(
      (machine) =>
        machine.isWorking && (this.isAssigned(machine) || !(this.hasWarnedOfTwoCopies || (this.isForgotten && this.kafka === '4.4.0'))),
    );
    expect(working.length).toBeLessThanOrEqual(1);
  }

  private factsOf({ host, isInstalled, process, stamp, reset }: Machine): HostFacts {
    const paths = applicationPathsOf('totals', this.cluster, host);
    const state = JSON.stringify({ state: 'running', pid: 101, at: '' });
    const stopped = runningService('', { state: isInstalled ? 'stopped' : 'absent', pid: null, supervisorPid: null });
    return freshHost(host.name, {
      ...(isInstalled && { applications: [COMPONENT] }),
      services: { [COMPONENT]: process === null ? stopped : runningService(process.fingerprint) },
      files: {
        [paths.state]: fileOf(state, 0o600),
        ...(stamp !== null && { [paths.stamp]: fileOf(stamp, 0o600) }),
        ...(reset !== null && { [paths.resetRequest]: fileOf(reset, 0o600) }),
      },
    });
  }
}

const DECISIONS = readFileSync(new URL('../../jobs/common/src/test/resources/launcher-decisions.txt', import.meta.url), 'utf8');

it.each(DECISIONS.split('\n').filter((row) => /^[^#]/.test(row)))('the model decides like the launcher: %s', (row) => {
  const [record = '', state, offsets, stamp, reset, decision] = row.split(/ +/);
  const [cluster = '', host = '', start = '', startedAt] = record.split('/');
  const fileWith = (lines = '-'): string | null => (lines === '-' ? null : `location\n${lines.replaceAll('/', '\n')}\n`);
  const found = record === '-' ? undefined : { cluster, host, start, startedAt: Number(startedAt) };
  expect(
    decideStart({
      host: 'a',
      record: found,
      hasState: state === 'yes',
      hasOffsets: offsets === 'yes',
      stamp: fileWith(stamp),
      reset: fileWith(reset),
    }),
  ).toBe(decision);
});

describe.each(['4.4.0', '0.8.2.1'] as const)('on Kafka %s', (kafka) => {
  it.each(SEEDS)('an application has one working copy and one checkpoint (seed %i)', (seed) => {
    const random = new Random(seed);
    const history = new History(kafka);
    let storage = random.pick([undefined, '/mnt/shared']);
    history.declare(HOSTS[1], storage);
    expect(history.launch(Infinity)).not.toBeNull();
    expect(history.machines.map(({ isWorking }) => isWorking)).toEqual([false, true, false]);
    for (let step = 0; step < 12; step += 1) {
      if (random.chance(0.15)) history.reset();
      if (random.chance(0.1)) storage = random.pick([undefined, '/mnt/shared', '/mnt/other']);
      if (random.chance(0.4)) history.declare(random.chance(0.2) ? null : random.pick(HOSTS), storage);
      for (const machine of history.machines.slice(1)) if (random.chance(0.25)) machine.isReachable = !machine.isReachable;
      for (const machine of history.machines.filter(({ isReachable }) => isReachable && random.chance(0.15)))
        Object.assign(machine, { process: null, isWorking: false });
      for (const machine of history.machines.filter(() => random.chance(0.3))) history.copyCheckpointTo(machine);
      if (random.chance(0.1)) history.reset();
      const isKilled = random.chance(0.4);
      if (history.launch(isKilled ? random.between(0, 4) : Infinity) !== null && !isKilled) expect(history.launch(0)).toEqual([]);
      // The next run starts seconds later at the earliest, which is enough only on Kafka 4.
      if (kafka === '4.4.0' || random.chance(0.5)) history.passTime();
    }
  });
});
