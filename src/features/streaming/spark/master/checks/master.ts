import { check, facts, crit, ok, unknown, warn, remedy, ops, conditional } from '../../../../../model/checks/check.js';
import type { Finding } from '../../../../../model/check.js';
import type { HostFacts } from '../../../../../model/facts.js';
import type { PlacedInstance } from '../../../../../model/resolved.js';
import type { SparkMasterStatus } from '../../../../../model/streaming.js';
import { formatList } from '../../../../../util/text.js';
import { instanceEndpoint } from '../../../../../model/queries/instances.js';
import { SPARK_MASTER } from '../../paths.js';
import { sparkMasterStatusSource } from '../../live/masters.js';

export const sparkMaster = check({
  id: 'spark.master',
  title: 'A Spark master is active',
  needs: { master: sparkMasterStatusSource, facts },
  of: SPARK_MASTER,
  dependsOn: [SPARK_MASTER],
  transient: true,
  explain:
    'Checks that exactly one master is ALIVE and any others are on standby. Critical if none is active: running applications keep ' +
    'their executors, but lost executors are not replaced and new applications cannot start. A single master is back within seconds ' +
    "of a failure. With several masters (Spark 1.3.1 only), a standby takes over when the failed master's session expires, up to 40 s " +
    "later. Warns if a master's URL differs from the inventory: workers and jobs use the inventory address, and the master drops " +
    'messages sent to any address but its own.',
  judge: ({ master, facts }, _resolved, placed) => {
    const activeCount = [...master.values()].filter(({ status }) => status === 'ALIVE').length;
    // A master that did not respond and is not known to be stopped could be the active one.
    const unreachable = placed
      .map(({ instance }) => instance.host.name)
      .filter((name) => !master.has(name) && (facts.get(name) === undefined || isMasterRunning(facts.get(name))));
    const findings = placed.flatMap((placement): readonly Finding[] => {
      const { name } = placement.instance.host;
      const answer = master.get(name);
      const host = facts.get(name);
      if (answer !== undefined) return [judgeMasterStatus(placement, answer, activeCount)];
      // No finding for a running master that did not respond, because the cause is unknown.
      return host === undefined || isMasterRunning(host) ? [] : [judgeStoppedMaster(`${name}/${SPARK_MASTER}`, name, activeCount)];
    });
    return activeCount > 0 || unreachable.length === 0 ? findings : findings.map((finding) => critToUnknown(finding, unreachable));
  },
});

const isMasterRunning = (host: HostFacts | undefined): boolean => host?.services[SPARK_MASTER]?.state === 'running';

const critToUnknown = (finding: Finding, unreachable: readonly string[]): Finding =>
  finding.status === 'crit'
    ? unknown(finding.target, `${finding.message} among those checked; could not query ${formatList(unreachable)}`, finding)
    : finding;

function judgeStoppedMaster(target: string, host: string, activeCount: number): Finding {
  const fix = remedy`Run ${ops.start('spark-master', host)}.`;
  return activeCount > 0
    ? warn(target, 'gone', 'is not running; another master is active', fix)
    : crit(target, 'gone', 'is not running, and no other master is active', fix);
}

function judgeMasterStatus({ instance }: PlacedInstance, { status, url }: SparkMasterStatus, activeCount: number): Finding {
  const host = instance.host.name;
  const target = `${host}/${SPARK_MASTER}`;
  const expectedUrl = `spark://${instanceEndpoint(instance, 'master')}`;
  if (status === 'ALIVE' && activeCount > 1) {
    const fix = remedy`Run ${conditional(ops.restart('spark-master', 'HOST'))} for all but one of them.`;
    return crit(target, status, `${activeCount} masters are active at the same time`, fix);
  }
  const isStandby = status === 'STANDBY' && activeCount > 0;
  if (status === 'ALIVE' || isStandby) {
    if (url !== expectedUrl)
      return warn(target, url, `is ${status}, but its URL is ${url}; workers and jobs use ${expectedUrl}`, remedy`Run ${ops.launch}.`);
    return ok(target, status, isStandby ? 'is on standby' : `is active at ${url}`);
  }
  const fix = remedy`Wait a minute. If there is still no active master, see ${ops.logs('spark-master', host)}.`;
  return activeCount > 0
    ? warn(target, status, `is in state ${status}`, fix)
    : crit(target, status, `is in state ${status}, and no other master is active`, fix);
}
