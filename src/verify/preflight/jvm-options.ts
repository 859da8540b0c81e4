// host.jvm-options: does the host's Java accept the jvmOptions of each service?
import { check, crit, ok, brokenShellRemedy, defineHostDataSource, facts } from '../../model/checks/check.js';
import { requireScriptSuccess, loadRemoteScript } from '../../hosts/session/scripts.js';
import type { ComponentName } from '../../model/cluster.js';
import type { Instance } from '../../model/component.js';
import type { LiveCluster } from '../../model/live.js';
import { serviceJvmFlags, withUserOptions } from '../../service-files/jvm.js';

const START_MS = 60_000;

interface JvmTrial {
  readonly component: ComponentName;
  /** Java's output; null if it started. */
  readonly rejection: string | null;
}

export const jvmTrialsSource = defineHostDataSource<readonly JvmTrial[]>({
  id: 'jvmOptions',
  what: 'the result of starting Java with jvmOptions',
  fix: brokenShellRemedy,
  deadlineMs: 2 * START_MS,
  read: async (host, context) => {
    const hostFacts = await context.each(facts).get(host);
    // The host.java-fits check reports a host without Java.
    if (hostFacts?.ok === true && hostFacts.value.java === null) return [];
    const services = context.resolved.placed.filter(
      ({ instance }) => instance.host.name === host && instance.settings.jvmOptions !== undefined,
    );
    return Promise.all(services.map(({ instance }) => tryOptions(instance, context.live)));
  },
});

async function tryOptions({ component, host, java, settings }: Instance, live: LiveCluster): Promise<JvmTrial> {
  // Without -Xms, an option such as AlwaysPreTouch cannot take memory from the running service.
  const flags = withUserOptions(
    [...serviceJvmFlags(java, settings.heap, component).filter((flag) => !flag.startsWith('-Xms')), '-Xms16m'],
    settings,
  );
  const session = live.session(host.name);
  const outcome = await session.run(loadRemoteScript('jvm-options'), [`${java.home}/bin/java`, ...flags], {
    deadlineMs: START_MS,
    signal: live.signal,
  });
  if (outcome.kind !== 'exit') requireScriptSuccess(session, outcome, 'start Java');
  const lines = outcome.stdout.split('\n').filter((line) => line.trim() !== '' && !/^Error: (?:Could not create|A fatal)/.test(line));
  return { component, rejection: outcome.kind === 'exit' && outcome.code === 0 ? null : lines.slice(0, 3).join(' ').slice(0, 500) };
}

export const hostJvmOptions = check({
  id: 'host.jvm-options',
  title: 'Java accepts the jvmOptions',
  phase: 'before',
  needs: { trials: jvmTrialsSource },
  explain:
    'Runs java -version with the options of each service that has jvmOptions, so that a bad option is found before any restart. ' +
    'Agents are not loaded; only their files must exist.',
  judge: ({ trials }) =>
    [...trials].flatMap(([host, results]) =>
      results.length === 0
        ? [ok(host, 0, 'no jvmOptions are set')]
        : results.map(({ component, rejection }) =>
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
