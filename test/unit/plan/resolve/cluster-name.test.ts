// The inventory has another name than the cluster on its hosts.
import { expect, it } from 'vitest';
import { resolveCluster } from '../../../../src/plan/resolve/resolve.js';
import { clusterFor, provisioned } from '../../../support/fixtures/facts.js';

const HOSTS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

it.each(['0.8.2.1', '4.4.0'])('gives one error with the deployed name on Kafka %s', (kafka) => {
  const deployed = clusterFor({ hosts: HOSTS, kafka });
  const resolve = (): unknown => resolveCluster({ ...deployed.cluster, name: 'fmas' }, deployed.bundles, provisioned(deployed));
  expect(resolve).toThrow(/^The inventory has "cluster: fmas", but the data on 10.0.0.1, 10.0.0.2, 10.0.0.3 belongs to cluster "fams"/);
  expect(resolve).toThrow(expect.objectContaining({ code: 'IDENTITY_REFUSED', causes: [] }));
});
