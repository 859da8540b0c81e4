import { UNREADABLE_FILE } from '../../hosts/facts/paths.js';
import { asDrift, ok, unknown, warn, remedy, ops, on, reads, check, facts } from '../../model/checks/check.js';
import { formatList, pluralize } from '../../util/text.js';
import { deployCommandOf } from '../../registry/specs.js';
import type { Finding } from '../../model/check.js';
import type { PlannedFile } from '../../model/component.js';
import type { FileFacts, HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { isApplication } from '../../model/queries/applications.js';
import { runsPlannedFiles } from '../../service-files/fingerprint.js';
import { sha256 } from '../../util/sha256.js';
import { flatMapWithFacts } from '../../model/queries/instances.js';
import { replicaEntriesIn } from '../../model/queries/log-dirs.js';
import { retiringLogDirs } from '../../plan/log-dirs/retirement.js';

export const hostConfig = check({
  id: 'host.config',
  title: 'Deployed files match the inventory',
  needs: { facts },
  explain:
    'Checks that every file rendered from the inventory exists on the host with the same content and mode, and that the running ' +
    'process was started with these files. Warns about any drift: the cluster is available, but is not configured as the inventory ' +
    'specifies.',
  judge: ({ facts }, resolved, placed) =>
    flatMapWithFacts(placed, facts, (node, host) => {
      const retiring = retiringLogDirs(node, host, resolved);
      const finding = judgeFiles(node, host);
      if (retiring.length > 0) return asDrift(explainRetiringDirs(finding, retiring, host));
      return finding.status === 'unknown' ? finding : asDrift(finding);
    }),
});

function explainRetiringDirs({ target, value }: Finding, paths: readonly string[], { dirs }: HostFacts): Finding {
  const replicas = paths.flatMap((path) => replicaEntriesIn(dirs[path])).length;
  const message = `still uses ${formatList(paths)}, which is no longer in the inventory and holds ${pluralize(replicas, 'replica')}`;
  const drop = remedy`${ops.provision} to restart the broker without it.`;
  return warn(
    target,
    value,
    message,
    replicas === 0 ? remedy`Run ${drop}` : remedy`Run ${ops.rebalance} to empty the directory, then ${drop}`,
  );
}

function judgeFiles({ instance, layout }: PlacedInstance, host: HostFacts): Finding {
  const target = `${host.host}/${instance.component}`;
  const drift = layout.files.flatMap((file) => {
    const change = describeDrift(file, host);
    return change === null ? [] : [`${file.path} ${change}`];
  });
  const command = deployCommandOf(instance.component);
  if (drift.length > 0) {
    const plan = command === 'provision' ? ops.plan : reads('fams-ops launch --plan');
    const fix = remedy`Review the differences with ${plan}, then run ${ops[command]} to fix them.`;
    return warn(target, drift.length, formatList(drift), fix);
  }
  const unreadable = layout.files.filter((file) => isUnreadable(host.files[file.path])).map(({ path }) => path);
  if (unreadable.length > 0)
    return unknown(target, `cannot read ${formatList(unreadable)}`, remedy`Check ${on(host.host, reads('ls -l', unreadable[0] ?? ''))}.`);
  const service = host.services[instance.component];
  if (service?.state === 'running' && !runsPlannedFiles({ instance, layout }, host)) {
    // After a failed update, a restart runs the earlier version of an application again.
    const fix = isApplication(instance.component)
      ? remedy`Restart it safely with ${ops.launch}.`
      : remedy`Restart it safely with ${ops[command]} or ${ops.restart(instance.component, host.host)}.`;
    return warn(target, 'restart pending', 'restart pending: the running process was started with different files', fix);
  }
  return ok(target, 0, `${layout.files.length} files match the inventory`);
}

/** An unreadable file may still be correct, so it does not count as drift. */
const isUnreadable = (file: FileFacts | undefined): boolean => file?.kind === 'other' && file.what === UNREADABLE_FILE.what;

function describeDrift(file: PlannedFile, host: HostFacts): string | null {
  const actual = host.files[file.path];
  if (actual === undefined || actual.kind === 'absent') return 'is missing';
  if (isUnreadable(actual)) return null;
  if (actual.kind === 'other') return `is ${actual.what}, not a file`;
  if (actual.sha256 !== sha256(file.text)) return 'differs';
  return actual.mode === file.mode ? null : `has mode ${actual.mode.toString(8)}, not ${file.mode.toString(8)}`;
}
