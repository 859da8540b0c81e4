import type { Finding } from '../../../../model/check.js';
import type { ZooKeeperStatus } from '../../../../model/observed.js';
import { CLUSTER_FINDING_TARGET, unknown } from '../../../../model/checks/check.js';

/** All four-letter commands that fams-ops uses. Since ZooKeeper 3.5.3, only srvr is enabled by default. */
const WHITELIST = '4lw.commands.whitelist=ruok,srvr,mntr,conf,isro';

/** Null if the server allows the four-letter command. */
export const zkCommandRefusedFinding = (host: string, { refused }: ZooKeeperStatus, command: string): Finding | null =>
  refused.includes(command)
    ? unknown(
        `${host}/zookeeper`,
        `does not allow the "${command}" command (4lw.commands.whitelist)`,
        `Add the line "${WHITELIST}" to zookeeper.properties on ${host} and restart that server.`,
      )
    : null;

/** The check result when ZooKeeper servers respond, but only to report that they are not serving requests. */
export const noZkServerFinding: Finding = unknown(
  CLUSTER_FINDING_TARGET,
  'no ZooKeeper server is serving requests',
  'Restore the quorum first: see the zookeeper.quorum check.',
);
