import { check, facts, crit, ok } from '../../model/checks/check.js';
import { checkNoUnmanagedSoftware } from '../../plan/refusals/software.js';
import { evaluateEachHost } from './hosts.js';

export const hostSoftware = check({
  id: 'host.software',
  title: 'Installation directories are unused or managed by fams-ops',
  phase: 'before',
  needs: { facts },
  explain:
    'fams-ops installs Kafka and Spark in the home directory and replaces their directories as a whole. provision and launch refuse ' +
    '(exit code 5) to replace a directory that fams-ops did not install, that is behind a symbolic link, that contains unmanaged ' +
    'files, or that another cluster depends on.',
  judge: ({ facts }, resolved) =>
    evaluateEachHost(facts, resolved, (host, placed) => {
      const dirs = new Set(placed.flatMap(({ layout }) => layout.bundles.map(({ dir }) => dir)));
      const refused = checkNoUnmanagedSoftware({ placed }, facts).map(({ message, where, todo }) =>
        crit(host.host, where.file ?? null, message, todo.join(' ')),
      );
      if (refused.length > 0 || dirs.size === 0) return refused;
      return [ok(host.host, dirs.size, 'installation directories are unused or managed by fams-ops')];
    }),
});
