// Inventories with applications, and the facts of hosts that run them.
import { deployedApplicationsOf, type DeployedApplication } from '../../../src/features/applications/plan/deployed.js';
import { parseInventory } from '../../../src/inventory/parse.js';
import type { Cluster } from '../../../src/model/cluster.js';
import type { FactsByHost } from '../../../src/model/facts.js';
import type { ResolvedCluster } from '../../../src/model/resolved.js';
import { componentSpecs } from '../../../src/registry/specs.js';

export const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;

interface InventoryOptions {
  readonly kafka?: '4.4.0' | '0.8.2.1';
  readonly home?: string;
  readonly hosts?: readonly unknown[];
  readonly storage?: string | object | undefined;
  readonly spark?: string | number | undefined;
}

/** @param application the keys of `totals`; null for an inventory without it */
export function clusterWith(
  application: object | null,
  { kafka = '4.4.0', home = '/home/fams', hosts = HOSTS, storage, spark }: InventoryOptions = {},
): Cluster {
  const inventory = {
    cluster: 'fams',
    hosts,
    paths: { home },
    kafka: { version: kafka },
    streaming: false,
    spark: { storage, version: spark },
    ...(kafka === '4.4.0' && { users: [{ name: 'etl', read: ['orders'] }] }),
    applications:
      application === null ? [] : [{ name: 'totals', file: 'totals.jar', ...(kafka === '4.4.0' && { user: 'etl' }), ...application }],
  };
  return parseInventory(JSON.stringify(inventory), '/project/fams.yaml', { home: '/home/operator', specs: componentSpecs }).cluster;
}

export function totalsOf(resolved: ResolvedCluster, facts: FactsByHost = new Map()): DeployedApplication {
  const [deployed] = deployedApplicationsOf(resolved, facts);
  if (deployed === undefined) throw new Error('no host has the application');
  return deployed;
}
