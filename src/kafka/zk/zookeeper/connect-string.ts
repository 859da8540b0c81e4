import { instanceEndpoint, instancesOf, memoizePerCluster } from '../../../model/queries/instances.js';

/** All servers and the chroot: `h1:2181,h2:2181,h3:2181/kafka`. */
export const zookeeperConnect = memoizePerCluster(
  (resolved) =>
    instancesOf(resolved, 'zookeeper')
      .map((server) => instanceEndpoint(server, 'client'))
      .join(',') + resolved.cluster.chroot,
);
