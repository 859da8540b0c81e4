// The network queries that `fams-ops diag` sends to each service.
import { desiredBrokerRegistration, portOf } from '../../model/queries/instances.js';
import type { ComponentName } from '../../model/cluster.js';
import type { Instance } from '../../model/component.js';
import type { LiveCluster } from '../../model/live.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { sendFourLetterWord } from '../../wire/zookeeper/four-letter.js';
import { createAdmin } from './generations.js';

export interface DiagnosticQuery {
  /** Label for error reports, such as `zookeeper mntr`. */
  readonly label: string;
  /** Path of the response in the archive, such as `zookeeper/mntr.txt`. */
  readonly file: string;
  /** Resolves to text, or to a value that is saved as JSON. */
  readonly run: () => Promise<unknown>;
}

type QueryBuilder = (instance: Instance, resolved: ResolvedCluster, live: LiveCluster) => readonly DiagnosticQuery[];

const REQUEST_TIMEOUT_MS = 8000;

const QUERY_BUILDERS: Readonly<Partial<Record<ComponentName, QueryBuilder>>> = { zookeeper: zookeeperQueries, kafka: brokerQueries };

/** The queries for one instance; empty if its component has none. If the first query fails, the caller can skip the rest. */
export const diagnosticQueries: QueryBuilder = (instance, resolved, live) =>
  QUERY_BUILDERS[instance.component]?.(instance, resolved, live) ?? [];

function zookeeperQueries(instance: Instance, _resolved: ResolvedCluster, live: LiveCluster): readonly DiagnosticQuery[] {
  const host = instance.host.name;
  const dial = () => live.dial(host, portOf(instance, 'client'), REQUEST_TIMEOUT_MS);
  return ['ruok', 'srvr', 'mntr', 'conf', 'cons', 'wchs', 'dump', 'envi'].map((command, i) => ({
    label: i === 0 ? 'zookeeper' : `zookeeper ${command}`,
    file: `zookeeper/${command}.txt`,
    run: () => sendFourLetterWord(dial, command, { host, deadlineMs: REQUEST_TIMEOUT_MS, signal: live.signal }),
  }));
}

function brokerQueries(instance: Instance, resolved: ResolvedCluster, live: LiveCluster): readonly DiagnosticQuery[] {
  const run = () =>
    createAdmin(resolved, live, REQUEST_TIMEOUT_MS).brokerMetadata(instance.host.name, desiredBrokerRegistration(instance).port);
  return [{ label: 'kafka', file: 'kafka/metadata.json', run }];
}
