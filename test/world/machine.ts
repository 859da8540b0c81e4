// A simulated host. Files, software, service state and the lock survive a power loss; processes do not.
import { createHash } from 'node:crypto';
import { fingerprintFiles } from '../../src/service-files/fingerprint.js';
import type { ComponentName, HostName } from '../../src/model/cluster.js';
import type { ServiceDefinition } from '../../src/model/component.js';
import type { DataDirIdentity } from '../../src/model/facts.js';

export interface FileNode {
  readonly text: string;
  readonly mode: number;
}

export interface Process {
  readonly pid: number;
  readonly component: ComponentName;
  readonly service: ServiceDefinition;
  readonly fingerprint: string;
  readonly startedAt: number;
  alive: boolean;
}

export interface ServiceState {
  /** Stopped on purpose, so it does not start at boot. */
  down: boolean;
  process: Process | null;
  /** The process has died, and the supervisor is waiting to restart it. */
  waits: boolean;
  /** The mechanism that starts it at boot. */
  bootedBy: BootMechanism | null;
  /** The service as last started, which is what starts at boot. */
  service: ServiceDefinition | null;
}

export type BootMechanism = 'systemd' | 'cron';

export interface HeldLock {
  readonly token: string;
  readonly holderBase64: string;
  /** Uptime at the last heartbeat, in seconds. */
  beat: number;
  /** The boot in which it was acquired. */
  readonly boot: number;
}

export class Machine {
  readonly name: HostName;
  readonly dirs = new Map<string, number>();
  readonly files = new Map<string, FileNode>();
  readonly software = new Map<string, { digest: string; intact: boolean }>();
  readonly services = new Map<ComponentName, ServiceState>();
  /** Paths that the services themselves have written. */
  readonly stored = new Set<string>();
  up = true;
  boot = 1;
  bootedAt = 0;
  /** The mechanism that starts services at boot. */
  bootWay: BootMechanism = 'cron';
  /** Offset of the wall clock, in ms. */
  clockStep = 0;
  lock: HeldLock | null = null;
  private pids = 100;

  constructor(name: HostName) {
    this.name = name;
  }

  serviceOf(component: ComponentName): ServiceState {
    const state = this.services.get(component) ?? {
      down: false,
      process: null,
      waits: false,
      bootedBy: null,
      service: null,
    };
    this.services.set(component, state);
    return state;
  }

  processOf(component: ComponentName): Process | null {
    const process = this.services.get(component)?.process ?? null;
    return this.up && process?.alive === true ? process : null;
  }

  spawn(service: ServiceDefinition, startedAt: number): Process {
    const fingerprint = this.fingerprintOf(service);
    const process: Process = { pid: ++this.pids, component: service.component, service, fingerprint, startedAt, alive: true };
    Object.assign(this.serviceOf(service.component), { process, service, waits: false });
    return process;
  }

  /** Computes the fingerprint from the current files, as the real supervisor does. */
  fingerprintOf({ watched }: ServiceDefinition): string {
    const files = watched.map((path) => ({ path, text: this.files.get(path)?.text ?? '' }));
    return memoized(files.map(({ path, text }) => `${path}\n${text}`).join('\0'), () => fingerprintFiles(files));
  }

  makeDir(path: string, mode: number): void {
    const parts = path.split('/');
    for (let depth = 2; depth < parts.length; depth++) {
      const parent = parts.slice(0, depth).join('/');
      if (!this.dirs.has(parent)) this.dirs.set(parent, 0o755);
    }
    this.dirs.set(path, mode);
  }

  entriesOf(dir: string): readonly string[] {
    const names = new Set<string>();
    const below = `${dir}/`;
    for (const paths of [this.files.keys(), this.dirs.keys(), this.stored.keys()])
      for (const path of paths) if (path.startsWith(below)) names.add(path.slice(below.length, endOfName(path, below.length)));
    return [...names];
  }

  removeTree(path: string): void {
    const inside = (other: string): boolean => other === path || other.startsWith(`${path}/`);
    for (const map of [this.dirs, this.files, this.software]) for (const key of map.keys()) if (inside(key)) map.delete(key);
    for (const key of this.stored) if (inside(key)) this.stored.delete(key);
  }

  recordIn(dir: string): DataDirIdentity | null {
    const text = this.files.get(`${dir}/fams-ops.json`)?.text;
    return text === undefined ? null : (JSON.parse(text) as DataDirIdentity);
  }

  /** Reads one value from a properties file. */
  setting(path: string, key: string): string | null {
    const line = (this.files.get(path)?.text ?? '').split('\n').find((candidate) => candidate.startsWith(`${key}=`));
    return line === undefined ? null : line.slice(key.length + 1);
  }
}

function endOfName(path: string, from: number): number {
  const slash = path.indexOf('/', from);
  return slash === -1 ? path.length : slash;
}

const cache = new Map<string, string>();

/** Memoizes hashes, which would otherwise dominate the cost of a simulated start. */
function memoized(key: string, make: () => string): string {
  const value = cache.get(key) ?? make();
  if (cache.size > 5000) cache.clear();
  cache.set(key, value);
  return value;
}

export const sha256 = (text: string): string => memoized(`sha256 ${text}`, () => createHash('sha256').update(text).digest('hex'));
