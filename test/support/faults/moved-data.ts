// Facts and refusals for inventories whose data directories differ from where the data is.
import type { ComponentName } from '../../../src/model/cluster.js';
import type { DirFacts, FileFacts, HostFacts } from '../../../src/model/facts.js';
import type { AppError } from '../../../src/errors/app-error.js';
import { checkInstanceDirs } from '../../../src/plan/refusals/directories.js';
import { resolveCluster } from '../../../src/plan/resolve/resolve.js';
import type { ClusterOptions, HostOptions } from '../fixtures/cluster.js';
import { clusterFor, dirOf, provisioned } from '../fixtures/facts.js';

export const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
export const CONF = '/home/fams/.fams-ops/fams/conf';
export const RUN = '/home/fams/.fams-ops/fams/run';
export const LOGS = '/home/fams/kafka-logs';
export const ZK = '/home/fams/zk_data';

export type Facts = ReadonlyMap<string, HostFacts>;
interface Changes {
  readonly dirs?: Readonly<Record<string, DirFacts>>;
  readonly files?: Readonly<Record<string, FileFacts>>;
  /** Stopped components. */
  readonly off?: readonly ComponentName[];
}

export const originalCluster = clusterFor({ hosts: HOSTS });
export const logDirs = (dirs: readonly string[]): Pick<HostOptions, 'settings'> => ({
  settings: { kafka: { dirs: { 'log.dirs': dirs } } },
});
export const record = (component: string, id: number): string => JSON.stringify({ schemaVersion: 1, cluster: 'fams', component, id });
export const emptyDir: DirFacts = dirOf([]);
export const absent: DirFacts = { kind: 'absent', disk: null };

/** Applies the change to the given hosts, by default all. */
export function changed(facts: Facts, { dirs = {}, files = {}, off = [] }: Changes, hosts: readonly string[] = HOSTS): Facts {
  return new Map(
    [...facts].map(([name, host]) => {
      if (!hosts.includes(name)) return [name, host];
      const stopped = off.flatMap((component) => {
        const service = host.services[component];
        return service === undefined ? [] : [[component, { ...service, state: 'stopped' as const, pid: null }] as const];
      });
      const services = { ...host.services, ...Object.fromEntries(stopped) };
      return [name, { ...host, services, dirs: { ...host.dirs, ...dirs }, files: { ...host.files, ...files } }];
    }),
  );
}

export function outcome(wanted: ClusterOptions, facts: Facts): string {
  const target = clusterFor(wanted);
  const resolved = resolveCluster(target.cluster, target.bundles, facts);
  return textOf(checkInstanceDirs(resolved, facts));
}

export const textOf = (refusals: readonly AppError[]): string =>
  refusals.flatMap(({ code, exitCode, message, todo }) => [code, exitCode, message, ...todo]).join('\n') || 'allowed';

export const running = provisioned(originalCluster);
export const brokersStopped = changed(running, { off: ['kafka'] });
