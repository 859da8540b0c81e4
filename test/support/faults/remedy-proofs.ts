// Maps each remedy that a check prints to the fault that tests it, or to the reason why none does.
import { CONNECT_REMEDIES } from './connect-remedies.js';
import { STREAMING_REMEDIES } from './streaming-remedies.js';

const INFORMATIONAL = 'only points to more information';
const HARDWARE = 'needs slow or faulty hardware';
const INIT = 'the remedy test bed has no systemd; reboot.test.ts covers systemd and cron';
const TRANSIENT = 'the condition clears within seconds, or is a bug in fams-ops';
const INVENTORY = 'needs an inventory change that only the user can decide on; the command suites cover provisioning such changes';
const SPARK = 'the remedy test bed has no streaming tier; streaming-faults.test.ts and streaming-kills.test.ts cover its findings';
const ENVIRONMENT = 'concerns the environment of the hosts (firewall, DNS, SSH, user limits), which only the operator can change';
const CLEANER = 'log-cleaner.test.ts kills the log cleaner of a real broker in each of these ways and applies the remedy';
const KAFKA_4 =
  'the remedy test bed runs Kafka 0.8; kraft-faults.test.ts covers controller failures, and certificates.test.ts renews certificates';
const OTHER_USER = 'needs a process that the SSH user cannot inspect; the test bed has no other users';

export interface Proof {
  /** Name of a fault in REMEDIES or BAD_DAYS. */
  readonly tried?: string;
  readonly because?: string;
}

const tried = (name: string): Proof => ({ tried: name });
const because = (reason: string, ...texts: readonly string[]): Readonly<Record<string, Proof>> =>
  Object.fromEntries(texts.map((text) => [text, { because: reason }]));

export const REMEDY_PROOFS: Readonly<Record<string, Proof>> = {
  ...because('needs two clusters; failover.test.ts or test/mirror-model runs the remedy', ...CONNECT_REMEDIES.mirror),
  ...because('only Kafka Connect has this fault; connect.test.ts runs the remedy', ...CONNECT_REMEDIES.connectors),
  ...because(INFORMATIONAL, ...CONNECT_REMEDIES.informational),
  ...because(INVENTORY, ...CONNECT_REMEDIES.inventory),
  ...because(ENVIRONMENT, ...CONNECT_REMEDIES.environment),
  ...because(
    'backup.test.ts and migration.test.ts finish a restore this way',
    'Finish the restore: run the same "fams-ops restore" command without --staging.',
  ),
  ...because('kraft-upgrade.test.ts finishes a killed upgrade this way', 'Run "fams-ops provision" to restart them with Kafka ….'),
  ...because(
    'only Kafka 4 has this fault; production-settings.test.ts runs the remedy',
    'Renew the file that tls.certificate names, then run "fams-ops provision" to load it without a restart.',
    'Run "fams-ops provision" on a machine that has the private key.',
    'Run "fams-ops provision" to apply the quota from the inventory.',
  ),
  ...because(
    'only Kafka 4 has this fault; kraft-operations.test.ts runs the remedy',
    'If it is not intended, remove it ….',
    'Run "fams-ops provision" to restore the value from the inventory.',
    'If that command was interrupted, run it again.',
    'Run "fams-ops provision" to remove the throttle.',
    'Repair the disk or its permissions ("fams-ops logs kafka --limit …" shows the I/O error), then restart the broker: "fams-ops restart kafka --limit …".',
  ),
  ...because(
    INFORMATIONAL,
    'A replica is in an offline log directory: see the kafka.log-dirs check.',
    'A dynamic config sets this: see the kafka.dynamic-config check for the command that removes it.',
  ),
  'Check "fams-ops logs … --limit …". To restart it, run "fams-ops restart … --limit …".': tried('a running broker is not registered'),
  'Find out why it exited with "fams-ops logs kafka --limit …". Start it with "fams-ops start kafka --limit …" and allow time for log recovery.':
    tried('a service and its supervisor were killed'),
  'Try again in ten seconds. If the problem persists, check "fams-ops logs kafka" and restart the brokers with "fams-ops restart kafka …".':
    tried('the controller is an unregistered broker'),
  'Start broker … with "fams-ops start kafka" and check "fams-ops logs kafka". Its replicas catch up automatically.':
    tried('replicas are missing from the ISR'),
  'The broker is running and should catch up. If it does not, for example after a full disk, run "fams-ops restart kafka --limit …".':
    tried('disk full'),
  'Start one of its brokers (…) with "fams-ops start kafka" and check "fams-ops logs kafka".': tried('a partition has no leader'),
  'Stop the broker that runs with id … at …, then run "fams-ops restart kafka --limit …".': tried(
    'a broker is registered with a different address',
  ),
  'Check "fams-ops status" and "fams-ops logs kafka". To restart the brokers, run "fams-ops restart kafka".':
    tried('no broker is registered'),
  'If fams-ops manages this cluster, run "fams-ops provision" to create the topic. fams-ops adds no topics to other clusters; run the console round trip on one of your own topics with "fams-ops verify --topic NAME".':
    tried('the round trip has no probe topic'),
  'Declare the topic in the inventory, or run ….': tried('min.insync.replicas is not set'),
  'Preview the changes with "fams-ops plan", then apply them with "fams-ops provision".': tried('a topic is missing'),
  'Start the consumers of …, or try again in a minute if they are rebalancing. …': tried('a consumer group has no members'),
  'If the group is no longer used, run "fams-ops groups delete …".': tried('a consumer group has no members'),
  'Wait for the deletion to finish, then run "fams-ops provision".': tried(
    'probe topic cannot be recreated: its deletion waits for a broker',
  ),
  'Wait for the deletion to finish. It needs all brokers that host a replica to be up ("fams-ops status") and delete.topic.enable=true, which fams-ops sets.':
    tried('pending operation for a broker that is down'),
  'Start the stopped servers with "fams-ops start zookeeper" and check "fams-ops logs zookeeper".': tried('ZooKeeper has no quorum'),
  'Start the servers with "fams-ops start zookeeper".': tried('no ZooKeeper server accepts writes'),
  'Run … to reinstall … ….': tried('a jar was removed'),
  'Review the differences with …, then run … to fix them.': tried('a file was edited manually'),
  'Restart it safely with … or "fams-ops restart … --limit …".': tried('a process runs with outdated files'),
  'Run "fams-ops topics --sort size" to see what uses the space and when it will run out. Delete unneeded data, lower log.retention.* under kafka.config, or move the data to a larger disk.':
    tried('disk nearly full'),
  'Check that … is mounted and contains the right data. "fams-ops plan" shows what provisioning would do.':
    tried('the identity file is missing'),
  'Test with "nc -vz … …" on …. Open these ports in any firewall between the hosts, and check with "ss -lnt" that … listens on ….': tried(
    'network partition between two hosts',
  ),
  'If this is a manually started … of this cluster, leave it running; fams-ops does not manage it. Otherwise ask … about the process, or give … a different port under …: in the inventory.':
    tried('a port is used by an unmanaged process'),
  'Start it with "fams-ops start … --limit …".': tried('a service is stopped'),
  '…, fix the cause, then run "fams-ops start … --limit …".': tried('a supervisor gave up'),
  '… and fix any errors. "fams-ops start … --limit …" starts it immediately.': tried('a supervisor backs off before the next start'),
  '… for the cause (…). "fams-ops restart … --limit …" resets the restart count.': tried('a service crashed repeatedly'),
  'Resume it with "kill -CONT …" on ….': tried('a process is suspended'),
  'Run "fams-ops restart … --limit …" to restart it under its supervisor.': tried('a supervisor was killed'),
  'Enable time synchronization (chrony or systemd-timesyncd) on …; check it with "timedatectl".': tried('clock 90 s ahead'),
  'Try "ssh -p … …@…". Check that the host is up and that its host key has not changed.': tried('SSH refused while services keep running'),
  'If the host is permanently lost, replace it with "fams-ops replace …".': tried('a host is lost with its disks'),
  'Check that … is up and that you can log in to it with ssh.': tried('host powered off'),
  'Fix the metadata quorum first. Run "fams-ops status" to see what is down.': tried('two of three ZooKeeper servers down'),
  'Check fams-ops.json in the data directory on …. If it has id …, write that id to the myid file next to it and to the server.N line for … in zookeeper.properties, then run "fams-ops restart zookeeper --limit …". Otherwise, reattach the host\'s original disk.':
    tried('a ZooKeeper server has the wrong id'),
  'Leadership should rebalance automatically within 300 s (auto.leader.rebalance.enable). To rebalance now, run ….': tried(
    'a partition is not led by its preferred replica',
  ),
  'Restore this directory in the inventory. "fams-ops plan" explains how to move the data.': tried(
    'the inventory has different data directories',
  ),
  'Check "dmesg | tail" and "grep \' … \' /proc/mounts" on …. Linux remounts a file system read-only after disk errors. After fixing the disk, run "mount -o remount,rw …" as root.':
    tried('a file system is mounted read-only'),
  'Move these files out of …, then run ….': tried('the software directory contains an unmanaged file'),
  'Move … elsewhere, then run ….': tried('the software was not installed by fams-ops'),
  'To keep it, set … for …. To stop it, see "fams-ops verify --explain host.roles".': tried('a service runs after its role was removed'),
  ...because(
    KAFKA_4,
    'Add its host to the inventory or stop the node, then run "fams-ops provision".',
    'Run "fams-ops provision" to unregister it.',
    'Run "fams-ops rebalance" to reassign its replicas to other brokers, then "fams-ops provision" to unregister it.',
    'Run "fams-ops provision" to renew the certificates with a rolling restart.',
    'Run "fams-ops provision" to issue a certificate.',
    'Run "fams-ops provision" to issue a new certificate.',
    'Run "fams-ops provision --allow downtime" to issue new certificates and restart all nodes at once.',
    'Run "fams-ops provision" to rewrite the file and start the service.',
    'Shut down or wipe the host at …. This warning clears a minute later.',
    'Shut down …, then run "fams-ops verify". Wipe it before it boots again, or lock it out with "fams-ops provision --new-certificates".',
    'Start the stopped controllers with "fams-ops start controller", and check "fams-ops logs controller".',
    'Correct the clock on that host (see "timedatectl"), then run "fams-ops restart … --limit …".',
    'Run "chmod 600 …" on …. If the key may have leaked, then run "fams-ops provision --new-certificates".',
    'Bring back a host that has conf/authority.pem. If the key is permanently lost, run "fams-ops provision --new-certificates --allow downtime".',
    'Check that the controllers are running with "fams-ops status" and "fams-ops logs controller".',
  ),
  ...because(
    'the remedy test bed runs Kafka 0.8; kraft-security.test.ts runs these commands on a Kafka 4 broker',
    'Unless this is intended, remove it ….',
    'Dynamic configs override its listener settings. Remove them …. If the failure remains: "fams-ops restart kafka --limit …".',
    'Run "fams-ops provision" to apply the ACLs from the inventory.',
  ),
  ...because(
    INFORMATIONAL,
    'See "fams-ops status".',
    'Check "fams-ops status".',
    'Query it manually with "echo mntr | nc … …".',
    'This broker is not managed by fams-ops. Check its log on …, and start it the way it was started before.',
    'Run "fams-ops whatif" to see the impact of losing each host, and fix the other problems that verify reports.',
    'Check the myid file in the data directory on …, then run "fams-ops plan".',
    'Restore the quorum first: see the zookeeper.quorum check.',
    'Fix the problem that prevents the tool from running on that host. The other kafka.* checks show whether clients can use the cluster.',
    'See the kafka.registered check.',
    'See the kafka.registered check to find out which broker runs at that address.',
    'See the kafka.leader and kafka.metadata checks.',
    'See the kafka.leader and kafka.isr checks and "fams-ops logs kafka", or run the console producer and consumer manually on these hosts.',
    'See the host.ssh check. The kafka.leader and kafka.isr checks show the state of the partition in the cluster metadata.',
    'Check whether any broker is responding: see the kafka.metadata check and "fams-ops logs kafka".',
    'Check that bin/kafka-console-producer.sh runs on the hosts, and see "fams-ops logs kafka".',
    'Check "fams-ops logs zookeeper --limit …" and zookeeper.quorum.',
    'Check "fams-ops logs zookeeper" for the followers. A server that was down catches up automatically.',
    'Run "ls -l …" on ….',
    'Check "ls -l …" on ….',
    'Check "ls -l /proc/…/exe" on ….',
    'Check "df …" on ….',
    'Run "ls -l /proc/…/exe" on ….',
    'Run "ls -l /proc/…/environ" on ….',
    'Check /proc/…/limits on ….',
    'Check manually whether the directory contains ….',
  ),
  ...because(
    HARDWARE,
    'With acks=-1, a write waits for the slowest in-sync replica. See the kafka.isr and host.memory checks, and check the disks with "iostat -x 1 5".',
    'Check disk and memory on … with "vmstat 1 5" and host.memory. After fixing the cause, reset the statistics with "echo srst | nc HOST 2181".',
    'Check the disk with "iostat -x 1 5" on …, and put dataDir on a dedicated disk.',
    'Check the disks with "iostat -x 1 5" on each ZooKeeper host.',
    'Check memory usage with "ps -eo rss,args --sort=-rss | head" on …. Lower "heap:" in the inventory, or add memory to the host.',
    'Check "fams-ops logs zookeeper --limit …" and zookeeper.quorum. To restart the server, run "fams-ops restart zookeeper --limit …".',
  ),
  ...because(
    INIT,
    'Run "loginctl enable-linger …" on … (as root, or as … if permitted), then run "fams-ops provision".',
    'Start and enable cron on …, then run "fams-ops provision".',
    'Allow the user in /etc/cron.allow or /etc/cron.deny on …, then run "fams-ops provision".',
    'Install cron on …, then run "fams-ops provision".',
    '… Otherwise, run "fams-ops start" after each reboot of ….',
  ),
  ...because(
    TRANSIENT,
    'Try again in ten seconds. If the problem persists, run "fams-ops restart kafka --limit …".',
    'Wait for the reassignment to finish; no action is needed.',
    'Run "fams-ops verify" again.',
    'Start broker … with "fams-ops start kafka", and the reassignment will resume. If its host is lost, run "fams-ops replace HOST".',
    'Wait a moment. If the election stays pending, see the kafka.controller check.',
    'An election may be in progress, so try again in a few seconds. …',
    'See the kafka.leader check, and start any stopped brokers with "fams-ops start kafka".',
    'See the kafka.metadata check for broker … and check "fams-ops logs kafka". To restart the broker, run "fams-ops restart kafka --limit HOST".',
    'Try again in a minute. If the changes continue, check "fams-ops logs kafka", host.service for restarts, and the metadata quorum checks for latency that expires sessions.',
    'Try again in ten seconds. If the problem persists, run "fams-ops plan" to compare the server.N lines in zookeeper.properties.',
    'To trigger the election at a convenient time, restart the leader with "fams-ops restart zookeeper --limit HOST".',
    'Try again in a minute, or check "fams-ops logs … --limit …".',
    'Try again when the network is less busy.',
    'This is a bug in fams-ops. Please report it.',
    'Check "fams-ops logs … --limit …" (…). After fixing the cause, run "fams-ops restart … --limit …".',
    'Restart it with "fams-ops restart … --limit …".',
  ),
  ...because(
    INVENTORY,
    'Add the line "…" to zookeeper.properties on … and restart that server.',
    'Set min.insync.replicas to … for this topic under topics: in the inventory and run "fams-ops provision", or increase its replication factor.',
    'Increase retention.ms or retention.bytes for … in the inventory, and let the consumers catch up.',
    'Start the consumers of …. …',
    'Run this check again in a minute. If the lag is not falling, add consumers to … (up to … in total).',
    'The broker has joined this cluster. Add it to the inventory, or stop it.',
    'Declare the topic in the inventory with replicationFactor: … and run "fams-ops provision", or delete it.',
    'Remove … from kafka.config in the inventory, then run "fams-ops provision".',
    'Change it under ….config in the inventory, preview the change with "fams-ops plan", then run "fams-ops provision".',
    'Set …: … for … under topics: in the inventory, then run "fams-ops provision".',
    'Kafka cannot reduce the number of partitions. Update the inventory.',
    'Set autopurge.purgeInterval: 1 under zookeeper.config and run "fams-ops provision". To purge manually, run "java -cp \'libs/*\' org.apache.zookeeper.server.PurgeTxnLog … -n 10" on ….',
    'Run "fams-ops plan" to check that zookeeper.properties lists all servers, then run "fams-ops provision".',
    'The servers are not in the same ensemble. …',
    'Run "fams-ops plan", then "fams-ops provision" to install the same version on all servers.',
    'Restore the right data in …, or correct the ids in the inventory. Nothing was changed.',
    'Set "java.home" for … in the inventory to a different Java, then run "fams-ops provision".',
    'Run ….',
  ),
  ...because(
    ENVIRONMENT,
    'Check that the SSH server on the broker host allows port forwarding (AllowTcpForwarding), then try again.',
    'Enable time synchronization on this machine; check it with "timedatectl". The cluster is not affected.',
    'Enable time synchronization (chrony or systemd-timesyncd) on all hosts and on this machine; check it with "timedatectl".',
    'Run "nc -vz HOST PORT" on this machine. Allow client traffic to the port (firewall, routing), or set "advertise:" (on Kafka 0.8, "address:") for these hosts in the inventory to an address that clients can reach, then run "fams-ops provision". If no clients run here, use --skip kafka.advertised.',
    'Fix /etc/hosts on … or the DNS records, or use IP addresses in the inventory. Test with "getent ahosts NAME" on that host.',
    'Increase "ulimit -n" for the user on …, then run "fams-ops restart … --limit …".',
    'Check that /bin/sh works on this machine.',
    'On the host, load the rules that "fams-ops firewall --limit …" prints, as root.',
    'List the networks of your applications under clients: in the inventory, or [] for none. …',
    'Log in to … and check that /bin/sh and coreutils work.',
    'Check that sshd on … allows port forwarding (AllowTcpForwarding).',
  ),
  ...because(
    'the remedy test bed runs Kafka 0.8; users.test.ts runs these commands',
    'Run "fams-ops client-config --user …" to generate a password.',
    'Delete the user with "fams-ops provision --remove-user …", or add it back to the inventory.',
  ),
  ...because('"fams-ops start" is tested by the fault that stops one broker', 'Start the brokers with "fams-ops start …".'),
  ...because(
    'the remedy test bed has no racks; racks.test.ts runs the remedy',
    'Run "fams-ops rebalance" to spread the replicas over the racks.',
  ),
  ...because(
    INVENTORY,
    'Set rack for these hosts in the inventory, then run "fams-ops provision".',
    'Add a broker in a new rack to the inventory, then run "fams-ops provision" and "fams-ops rebalance".',
    'Add these brokers to the inventory, or run "fams-ops rebalance" to move the replicas off them.',
    'Spread the quorum members over at least three racks, with fewer than half of them in any one. Add or remove one member at a time in the inventory, and run "fams-ops provision" after each.',
  ),
  ...because('growth.test.ts adds brokers and provisions', 'Run "fams-ops provision" to add the missing replicas.'),
  ...because(OTHER_USER, 'Check "ss -lntp" on … as user ….'),
  ...because(SPARK, ...STREAMING_REMEDIES),
  ...because(
    'the remedy test bed runs Kafka 0.8; kraft-groups.test.ts aborts a transaction with the printed command',
    'If its producer is gone and its records may be discarded, abort it ….',
  ),
  ...because(
    'only a bug in Kafka or in a client causes it',
    'It will never time out. Abort it ….',
    'Its id cannot be passed on a command line. Restart its producer to abort the transaction, or wait for the timeout.',
  ),
  ...because(
    CLEANER,
    'In the inventory, double log.cleaner.dedupe.buffer.size under kafka: config: and increase heap: by the same amount, then run "fams-ops provision". Repeat if the log cleaner dies again.',
    'Set cleanup.policy: delete for … under topics: in the inventory, run "fams-ops provision", then run ….',
    'To disable compaction for the topic, run …. Then run ….',
    'Find the topic in … on …, set its cleanup.policy to delete, and restart the brokers.',
  ),
  ...because(
    INFORMATIONAL,
    'Check the file with "ls -l" in the log directory on ….',
    'Try again in a minute. If the problem persists, see the kafka.leader check (for __consumer_offsets) and the kafka.metadata check.',
  ),
};
