// The file run/app-NAME.failovers counts the failovers that could not mark the application's checkpoint as outdated on every host.
// Such a failover writes it to a majority of the hosts and deletes the application's ACLs, which stops the launcher on all others.
// `launch` updates the file before it grants them again, and the launcher refuses a checkpoint with a lower count. See Checkpoint.java.
import type { Cluster, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { applicationPathsOf } from './paths.js';
import { textOnHost } from './state.js';

export const parseFailovers = (text: string | null | undefined): number => Number(/^\d{1,9}$/.exec(text?.trim() ?? '')?.[0] ?? 0);

export const formatFailovers = (count: number): string => `${count}\n`;

export const failoversOn = (host: Host, name: string, cluster: Cluster, facts: FactsByHost): number =>
  parseFailovers(textOnHost(facts.get(host.name), applicationPathsOf(name, cluster, host).failovers));

export const failoversOf = (name: string, cluster: Cluster, facts: FactsByHost): number =>
  Math.max(0, ...cluster.hosts.map((host) => failoversOn(host, name, cluster, facts)));
