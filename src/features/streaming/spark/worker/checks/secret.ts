import { check, facts, crit, ok, unknown, warn } from '../../../../../model/checks/check.js';
import { remedy, ops, conditional, on, reads, changes, restarts } from '../../../../../model/checks/remedy.js';
import type { Finding } from '../../../../../model/check.js';
import type { PlannedSecret } from '../../../../../model/membership.js';
import type { HostFacts } from '../../../../../model/facts.js';
import type { Instance } from '../../../../../model/component.js';
import { HOT_LIST_JOB } from '../../../../../model/queries/jobs.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../paths.js';

export const sparkSecret = check({
  id: 'spark.secret',
  title: 'Spark requires the shared secret',
  needs: { facts },
  of: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  explain:
    "Without authentication, anyone who can reach Spark's ports can run code on every worker as the cluster's user. To prevent this, " +
    'launch installs a shared secret on the hosts, in a file that only that user can read. Masters, workers, drivers and executors ' +
    'reject connections without it. Critical if a process runs without the secret: it accepts any client, and the other processes ' +
    "reject it. Also critical if a host's secret differs from the majority's, for example after restoring a backup. \"fams-ops " +
    'launch" fixes both.',
  judge: ({ facts }, _resolved, placed) =>
    placed.flatMap(({ instance, layout }) => {
      const host = facts.get(instance.host.name);
      return host === undefined || layout.secret === undefined ? [] : [judgeService(instance, layout.secret, host)];
    }),
});

function judgeService({ component }: Instance, secret: PlannedSecret, host: HostFacts): Finding {
  const target = `${host.host}/${component}`;
  const { pid = null, javaOptions = null } = host.services[component] ?? {};
  if (pid === null) return ok(target, null, 'is not running, so it accepts no connections');
  if (javaOptions === null) {
    const fix = remedy`Run ${on(host.host, reads('ls -l', `/proc/${pid}/environ`))}.`;
    return unknown(target, `could not read the environment of the process (pid ${pid})`, fix);
  }
  const launch = remedy`Run ${ops.launch}.`;
  if (!javaOptions.includes('-javaagent:'))
    return crit(target, 'none', 'is running without a secret: anyone who can reach its ports can run code on this cluster', launch);
  const file = host.secrets[secret.path] ?? { kind: 'absent' };
  if (file.kind === 'absent' || file.sha256 !== secret.sha256 || !javaOptions.includes(secret.sha256))
    return crit(target, 'other', 'uses a different secret, so the other Spark processes reject it', launch);
  if ((file.mode & 0o077) !== 0) {
    const fix = remedy`Run ${on(host.host, changes('chmod 600', secret.path))}, then ${conditional(restarts('fams-ops launch --new-secret'))}.`;
    return warn(target, file.mode.toString(8), `other users on ${host.host} can read the secret in ${secret.path}`, fix);
  }
  return ok(target, 'same', 'uses the shared secret');
}
