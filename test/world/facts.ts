// Builds the facts that the facts script would report for a simulated host.
import type { ComponentName, Host } from '../../src/model/cluster.js';
import type {
  InstalledSoftwareFacts,
  DirFacts,
  HostFactsRequest,
  FileFacts,
  HostFacts,
  SecretFileFacts,
  ServiceFacts,
} from '../../src/model/facts.js';
import { freshHost, DISK } from '../support/fixtures/facts.js';
import { sha256, type Machine } from './machine.js';

interface Clocks {
  readonly now: number;
  /** Offset of the operator's wall clock, in ms. */
  readonly operatorStep: number;
}

export function factsOf(machine: Machine, host: Host, request: HostFactsRequest, { now, operatorStep }: Clocks): HostFacts {
  const each = <K extends string, T>(keys: readonly K[], of: (key: K) => T): Readonly<Record<string, T>> =>
    Object.fromEntries(keys.map((key) => [key, of(key)]));
  return freshHost(host.name, {
    bootId: `${host.name} boot ${machine.boot}`,
    clockMs: now + machine.clockStep,
    operatorClockMs: now + operatorStep,
    files: each(request.files, (path) => fileFacts(machine, path)),
    secrets: each(request.secrets ?? [], (path) => secretFacts(machine, path)),
    dirs: each([...request.dirs, ...request.dataDirs], (path) => dirFacts(machine, path)),
    bundles: Object.fromEntries(request.bundles.map(({ dir }) => [dir, bundleFacts(machine, dir)])),
    services: each(request.services, (component) => serviceFacts(machine, component, request.base)),
    names: each(request.names, (name) => [name]),
    boot: { way: machine.bootWay, lingers: machine.bootWay === 'systemd', mayLinger: false },
  });
}

function fileFacts(machine: Machine, path: string): FileFacts {
  const file = machine.files.get(path);
  if (file === undefined) return { kind: 'absent' };
  return { kind: 'file', sha256: sha256(file.text), mode: file.mode, size: file.text.length, text: file.text };
}

function secretFacts(machine: Machine, path: string): SecretFileFacts {
  const file = machine.files.get(path);
  return file === undefined ? { kind: 'absent' } : { kind: 'there', mode: file.mode, owner: 'fams', sha256: file.text };
}

function dirFacts(machine: Machine, path: string): DirFacts {
  const mode = machine.dirs.get(path);
  if (mode === undefined) return { kind: 'absent', disk: DISK };
  const identity = machine.files.get(`${path}/fams-ops.json`)?.text ?? null;
  return {
    kind: 'dir',
    mode,
    owner: 'fams',
    writable: true,
    entries: machine.entriesOf(path),
    identity,
    disk: DISK,
    reserveKb: DISK.sizeKb / 100,
  };
}

function bundleFacts(machine: Machine, dir: string): InstalledSoftwareFacts {
  const software = machine.software.get(dir);
  if (software !== undefined) return { kind: 'ours', ...software };
  return machine.dirs.has(dir) ? { kind: 'foreign' } : { kind: 'absent' };
}

function serviceFacts(machine: Machine, component: ComponentName, base: string): ServiceFacts {
  const process = machine.processOf(component);
  const installed = machine.files.has(`${base}/bin/${component}.run`);
  const waits = machine.services.get(component)?.waits === true;
  return {
    state: process !== null ? 'running' : waits ? 'starting' : installed ? 'stopped' : 'absent',
    pid: process?.pid ?? null,
    supervisorPid: process !== null || waits ? 1000 : null,
    startedAt: process === null ? null : new Date(process.startedAt + machine.clockStep).toISOString(),
    managed: false,
    bootedBy: machine.services.get(component)?.bootedBy ?? null,
    restarts: 0,
    fingerprint: process?.fingerprint ?? null,
    failure: null,
    openFiles: null,
    openFilesLimit: null,
    processState: process === null ? null : 'S',
    runtime: null,
    swapKb: null,
    javaOptions: null,
    children: [],
    complaints: null,
  };
}
