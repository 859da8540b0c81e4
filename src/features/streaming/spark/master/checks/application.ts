import { check, facts, attributeToHostOutage, CLUSTER_FINDING_TARGET, ok, unknown, warn } from '../../../../../model/checks/check.js';
import type { Finding } from '../../../../../model/check.js';
import type { FactsByHost } from '../../../../../model/facts.js';
import type { PlacedInstance } from '../../../../../model/resolved.js';
import type { SparkMasterStatus, SparkAppInfo } from '../../../../../model/streaming.js';
import { activeCalculators } from '../../../calculator/active-calculators.js';
import { HOT_LIST_JOB } from '../../../../../model/queries/jobs.js';
import { conditional, ops, remedy } from '../../../../../model/checks/remedy.js';
import { placedInstancesOf } from '../../../../../model/queries/instances.js';
import { coreUsageOf, activeMasterOf } from '../../master-status.js';
import { coresOfApp } from '../../executors.js';
import { SPARK_MASTER, SPARK_WORKER } from '../../paths.js';
import { noSparkMasterFinding } from './no-active-master.js';
import { sparkMasterStatusSource } from '../../live/masters.js';

export const sparkApplication = check({
  id: 'spark.application',
  title: 'No Spark application is waiting for cores',
  needs: { master: sparkMasterStatusSource, facts },
  of: [SPARK_MASTER, SPARK_WORKER, HOT_LIST_JOB],
  dependsOn: [SPARK_MASTER, SPARK_WORKER],
  transient: true,
  explain:
    'Checks that the active calculator is registered with the active master and that every application has executors. After a master ' +
    'recovery, a running application can stay listed as WAITING; this is harmless if it has executors. Warns if an application has ' +
    'none: other applications hold the cores, or no worker has enough memory for its executor. Also warns if the calculator is not ' +
    'registered: it keeps running, but lost executors are not replaced. See the calculator.counts check for the effect on the hot list.',
  judge: ({ master, facts }, _resolved, placed) => {
    const active = activeMasterOf(master.values());
    if (active === null) return [noSparkMasterFinding()];
    return [...judgeRegistration(active, placed, facts), ...judgeApplications(active, placed, facts)];
  },
});

type Facts = FactsByHost;

function judgeRegistration({ apps }: SparkMasterStatus, placed: readonly PlacedInstance[], facts: Facts): readonly Finding[] {
  return activeCalculators(placed, facts).flatMap(({ target, host, state: { appId } }) => {
    if (appId === undefined || apps.some(({ id }) => id === appId)) return [];
    const message = `is running as ${appId}, which is not registered with the active master; lost executors will not be replaced`;
    const fix = remedy`Run ${ops.restart('calculator', host.host)}. The calculator resumes from its snapshot.`;
    return [warn(target, appId, message, fix)];
  });
}

function judgeApplications(active: SparkMasterStatus, placed: readonly PlacedInstance[], facts: Facts): readonly Finding[] {
  const { apps } = active;
  if (apps.length === 0) return [ok(CLUSTER_FINDING_TARGET, 0, 'no application is registered')];
  const workers = placedInstancesOf({ placed }, SPARK_WORKER).map(({ instance }) => instance.host.name);
  const unreachable = workers.filter((host) => !facts.has(host));
  return apps.map((app): Finding => {
    const cores = coresOfApp(facts.values(), app.id);
    const name = `${app.id} (${app.name})`;
    if (cores > 0 && app.state !== 'WAITING') return ok(CLUSTER_FINDING_TARGET, app.state, `${name} is ${app.state} with ${cores} cores`);
    if (cores > 0)
      return ok(CLUSTER_FINDING_TARGET, app.state, `${name} is running with ${cores} cores (shown as WAITING after a master recovery)`);
    if (unreachable.length === 0) return waitingForCores(app, name, active);
    const message = `could not check whether ${name} has executors on ${unreachable.join(', ')}`;
    return attributeToHostOutage(unreachable, unknown(CLUSTER_FINDING_TARGET, message, 'Check SSH access to the listed hosts.'));
  });
}

function waitingForCores(app: SparkAppInfo, name: string, active: SparkMasterStatus): Finding {
  const { offered, used } = coreUsageOf(active);
  const requested = app.coresAsked === null ? '' : ` (requested cores: ${app.coresAsked})`;
  const others = active.apps.filter(({ id }) => id !== app.id).map(({ id }) => id);
  const competing = others.length === 0 ? '' : `; other applications: ${others.join(', ')}`;
  const fix = remedy`Stop the application that holds the cores, or raise spark.workerCores and spark.workerMemory. Then run ${conditional(ops.launch)}.`;
  return warn(
    CLUSTER_FINDING_TARGET,
    app.state,
    `${name} is waiting for executors${requested}; ${used} of ${offered} cores are in use${competing}`,
    fix,
  );
}
