// Runs the same service scenarios against templates/service/service.sh and against its simulated model.
// @module-tag linux
import { describe, expect, it } from 'vitest';
import type { ServiceDefinition } from '../../src/model/component.js';
import { SHELLS, type ShellName } from '../support/fakes/test-shells.js';
import { signal, TestService } from '../support/fakes/test-service.js';
import { waitUntil } from '../support/runner/wait-until.js';
import { clusterOf } from './clusters.js';
import { serviceScript } from './service-model.js';
import { World } from './world.js';

const LONG = 120_000;

/** A host with one service, simulated or real. */
interface ServiceHost {
  /** @returns whether it changed anything */
  call(verb: 'start' | 'stop' | 'restart'): Promise<boolean>;
  /** Kills the process but not its supervisor. */
  crash(): void;
  /** Simulates a power loss followed by a boot. */
  reboot(): Promise<void>;
  state(): Promise<string>;
  pid(): number | undefined;
  isDown(): boolean;
  remove(): Promise<void>;
}

function simulated(): ServiceHost {
  const world = new World(clusterOf('one', 0), 1);
  const [machine] = world.machines.values();
  if (machine === undefined) throw new Error('no host');
  const service: ServiceDefinition = {
    component: 'producer',
    base: '/b',
    run: '/b/bin/producer.run',
    watched: [],
    fingerprint: '',
    logs: [],
    stopMs: 5000,
  };
  machine.files.set(service.run, { text: '', mode: 0o755 });
  const pass = <T>(work: Promise<T>): Promise<T> => world.time.run(work, LONG);
  return {
    call: async (verb) => (await pass(serviceScript[verb](world, machine, service))) === 'changed',
    crash: () => world.crash(machine.name, service.component),
    reboot: async () => {
      world.powerOff(machine.name);
      world.powerOn(machine.name);
      await pass(world.time.sleep(1000));
    },
    state: async () => {
      await pass(world.time.sleep(100));
      return serviceScript.status(machine, service);
    },
    pid: () => machine.processOf(service.component)?.pid,
    isDown: () => machine.serviceOf(service.component).down,
    remove: () => {
      world.end();
      return Promise.resolve();
    },
  };
}

function real(shell: ShellName): ServiceHost {
  const service = new TestService(shell);
  service.runs('exec sleep 1000\n');
  const fact = (name: string, text: string): string => new RegExp(`^${name} (.*)$`, 'm').exec(text)?.[1] ?? '';
  return {
    call: async (verb) => fact('changed', (await service.call(verb, ...(verb === 'start' ? [] : ['5']))).stdout) === 'yes',
    crash: () => signal(service.pid('child'), 'SIGKILL'),
    reboot: async () => {
      for (const name of ['pid', 'child'] as const) {
        const pid = service.pid(name);
        if (pid !== undefined) signal(pid, 'SIGKILL');
      }
      await waitUntil(
        'the processes to exit',
        10_000,
        async () => !/running|orphan|starting/.test((await service.call('status')).stdout) || 'still running',
      );
      await service.call('boot');
    },
    state: async () => fact('state', (await service.call('status')).stdout),
    pid: () => service.pid('child'),
    isDown: () => service.has('down'),
    remove: () => service.remove(),
  };
}

interface Expected {
  readonly state: string;
  readonly changed?: boolean;
  /** Whether the pid has changed. */
  readonly fresh?: boolean;
  readonly down: boolean;
}

type Row = readonly ['start' | 'stop' | 'restart' | 'crash' | 'reboot' | 'wait', Expected];

const RUNNING = { state: 'running', down: false };
const STOPPED = { state: 'stopped', down: true };

const TABLE: Readonly<Record<string, readonly Row[]>> = {
  'start starts a stopped service and leaves a running one alone': [
    ['start', { ...RUNNING, changed: true }],
    ['start', { ...RUNNING, changed: false, fresh: false }],
  ],
  'a stopped service stays stopped until the next start, even across a reboot': [
    ['start', RUNNING],
    ['stop', { ...STOPPED, changed: true }],
    ['stop', { ...STOPPED, changed: false }],
    ['reboot', STOPPED],
    ['start', { ...RUNNING, changed: true }],
  ],
  'restart starts a new process and does not mark the service as down': [
    ['start', RUNNING],
    ['restart', { ...RUNNING, changed: true, fresh: true }],
    ['reboot', RUNNING],
  ],
  'restart starts a stopped service': [
    ['start', RUNNING],
    ['stop', STOPPED],
    ['restart', { ...RUNNING, changed: true }],
  ],
  'the supervisor restarts a crashed process': [
    ['start', RUNNING],
    ['crash', { state: 'starting', down: false }],
    ['wait', { ...RUNNING, fresh: true }],
  ],
  'stop works while the supervisor is waiting to restart': [
    ['start', RUNNING],
    ['crash', { state: 'starting', down: false }],
    ['stop', { ...STOPPED, changed: true }],
  ],
  'start does not wait for the supervisor': [
    ['start', RUNNING],
    ['crash', { state: 'starting', down: false }],
    ['start', { ...RUNNING, changed: true }],
  ],
  'a running service starts again after a reboot': [
    ['start', RUNNING],
    ['reboot', { ...RUNNING, fresh: true }],
  ],
};

// One shell is enough here; the script's own tests cover the differences between shells.
const HOSTS: readonly (readonly [string, () => ServiceHost])[] = [
  ['the model', simulated],
  ...SHELLS.slice(0, 1).map((shell) => ['the script', () => real(shell)] as const),
];

describe.each(HOSTS)('%s', (_name, make) => {
  it.each(Object.entries(TABLE))('%s', { timeout: LONG }, async (_case, rows) => {
    const host = make();
    let before: number | undefined;
    try {
      for (const [step, after] of rows) {
        const changed = step === 'start' || step === 'stop' || step === 'restart' ? await host.call(step) : undefined;
        if (step === 'crash') host.crash();
        if (step === 'reboot') await host.reboot();
        await waitUntil(`${step}: ${after.state}`, 30_000, async () => {
          const state = await host.state();
          return state === after.state || state;
        });
        expect(host.isDown(), step).toBe(after.down);
        if (after.changed !== undefined) expect(changed, step).toBe(after.changed);
        const pid = host.pid();
        if (after.fresh !== undefined) expect(pid !== before, step).toBe(after.fresh);
        before = pid ?? before;
      }
    } finally {
      await host.remove();
    }
  });
});
