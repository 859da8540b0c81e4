// host.jvm-options: does the host's Java accept the jvmOptions of each service?
import { check, crit, ok, brokenShellRemedy, defineHostDataSource, facts } from '../../model/checks/check.js';
import { JAVA_TRIAL_MS, tryJava } from '../../hosts/java-trial.js';
import type { ComponentName } from '../../model/cluster.js';
import { installedJavaOf } from '../../model/queries/java.js';
import { jvmOptionsTrialOf } from '../../service-files/jvm.js';
import { instancesPlacedOnHost } from './hosts.js';

interface JvmTrial {
  readonly component: ComponentName;
  /** Java's output; null if it started. */
  readonly rejection: string | null;
}

/** Null for a host that has jvmOptions but no Java yet. host.java-fits reports it, or the installation of java.bundle tries them. */
export const jvmTrialsSource = defineHostDataSource<readonly JvmTrial[] | null>({
  id: 'jvmOptions',
  what: 'the result of starting Java with jvmOptions',
  fix: brokenShellRemedy,
  deadlineMs: 2 * JAVA_TRIAL_MS,
  read: async (host, context) => {
    const instances = instancesPlacedOnHost(context.resolved, host)
      .map(({ instance }) => instance)
      .filter(({ settings }) => settings.jvmOptions !== undefined);
    if (instances[0] === undefined) return [];
    const hostFacts = await context.each(facts).get(host);
    if (hostFacts?.ok !== true) throw new Error('the Java of the host is unknown');
    // `check` resolves the cluster without facts, so the instances have only an assumed Java.
    const java = installedJavaOf(instances[0], hostFacts.value);
    if (java === null) return null;
    const { live } = context;
    return Promise.all(
      instances.map(async (instance) => ({
        component: instance.component,
        rejection: await tryJava(live.session(host), jvmOptionsTrialOf(instance, java), live.signal),
      })),
    );
  },
});

export const hostJvmOptions = check({
  id: 'host.jvm-options',
  title: 'Java accepts the jvmOptions',
  phase: 'before',
  needs: { trials: jvmTrialsSource },
  explain:
    'Runs java -version with the options of each service that has jvmOptions, so that a bad option is found before any restart. ' +
    'Agents are not loaded; only their files must exist. A java.bundle is tried as soon as it is installed.',
  judge: ({ trials }) =>
    [...trials].flatMap(([host, results]) =>
      results?.length === 0
        ? [ok(host, 0, 'no jvmOptions are set')]
        : (results ?? []).map(({ component, rejection }) =>
            rejection === null
              ? ok(`${host}/${component}`, 0, 'Java starts with the jvmOptions')
              : crit(
                  `${host}/${component}`,
                  1,
                  `Java rejects the jvmOptions of ${component}: ${rejection}`,
                  'Correct jvmOptions in the inventory.',
                ),
          ),
    ),
});
