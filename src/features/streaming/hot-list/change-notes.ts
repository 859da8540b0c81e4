// Says whether a change of the inventory also applies to the records that the calculator has counted today.
import type { ComponentName } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { placedInstancesOf } from '../../../model/queries/instances.js';
import { HOT_LIST_JOB, PRODUCER_JOB } from '../../../model/queries/jobs.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { changedStartupFiles } from '../../../service-files/restart.js';
import { CALCULATOR_CONFIG_FILE } from '../calculator/spec.js';
import { PRODUCER_CONFIG_FILE } from '../producer/spec.js';

const NOTES = {
  rules:
    'The new formats and rules apply from now on: excluded pages leave all lists, and today\'s other records stay as they were counted. To count those again, run "fams-ops hot reset --recount"',
  zone: "Today's totals go on in the new zone, unless its date is later: then a new day begins",
  weights: "The new weights apply to today's earlier records too",
  samples: 'The samples that were counted today stay in the hot list until midnight. To remove them now, run "fams-ops hot reset"',
  audience:
    'If the site has visitors with public addresses, the published list has only pages that one of them has read today. To apply that to what a release before 0.11.0 has counted, run "fams-ops hot reset --recount"',
};

const differencesOf =
  (resolved: ResolvedCluster, facts: FactsByHost) =>
  (job: ComponentName, file: string, lines: RegExp): boolean =>
    placedInstancesOf(resolved, job).some(({ instance, layout }) => {
      const planned = layout.files.find(({ path }) => path.endsWith(`/${file}`));
      const deployed = planned && facts.get(instance.host.name)?.files[planned.path];
      return (
        deployed?.kind === 'file' && deployed.text !== null && deployed.text.match(lines)?.join() !== planned?.text.match(lines)?.join()
      );
    });

export const hasUnlaunchedRules = (resolved: ResolvedCluster, facts: FactsByHost): boolean =>
  differencesOf(resolved, facts)(HOT_LIST_JOB, CALCULATOR_CONFIG_FILE, /^rules\.sha256=.*/gm);

function updatesPublishedLog(resolved: ResolvedCluster, facts: FactsByHost): boolean {
  const { publish, rules } = resolved.cluster.streaming.calculator;
  if (publish === undefined || rules?.formats.includes('access-log') !== true) return false;
  return placedInstancesOf(resolved, HOT_LIST_JOB).some(
    (placed) =>
      (facts.get(placed.instance.host.name)?.services[HOT_LIST_JOB]?.state ?? 'absent') !== 'absent' &&
      changedStartupFiles(placed, facts).length > 0,
  );
}

export function hotListChangeNotes(resolved: ResolvedCluster, facts: FactsByHost): readonly string[] {
  const differs = differencesOf(resolved, facts);
  const stopsSamples = resolved.cluster.streaming.producer.messages[1] === 0;
  return [
    ...(hasUnlaunchedRules(resolved, facts) ? [NOTES.rules] : []),
    ...(differs(HOT_LIST_JOB, CALCULATOR_CONFIG_FILE, /^zone=.*/gm) ? [NOTES.zone] : []),
    ...(differs(HOT_LIST_JOB, CALCULATOR_CONFIG_FILE, /^weights\..*/gm) ? [NOTES.weights] : []),
    ...(stopsSamples && differs(PRODUCER_JOB, PRODUCER_CONFIG_FILE, /^messages\.max=.*/gm) ? [NOTES.samples] : []),
    ...(updatesPublishedLog(resolved, facts) ? [NOTES.audience] : []),
  ];
}
