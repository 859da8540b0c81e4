import { check, facts, crit, ok, remedy } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import { evaluateEachHost, createDirectoryCommand } from './hosts.js';

export const hostDirectories = check({
  id: 'host.directories',
  title: 'Data directories are writable',
  phase: 'before',
  needs: { facts, limits: hostOsLimitsSource },
  explain:
    'An existing data directory must be writable by the SSH user. A missing one is created, which requires write access to its ' +
    'parent. The usual cause of a failure is a directory or parent that is owned by root.',
  judge: ({ facts, limits }, resolved) =>
    evaluateEachHost(facts, resolved, ({ host, user }, placed) => {
      const obstacles = limits.get(host)?.blockedDirs ?? new Map<string, string>();
      const paths = new Set(placed.flatMap(({ layout }) => layout.dataDirs.map(({ path }) => path)));
      const failures = [...paths].flatMap((path) => {
        const blocker = obstacles.get(path);
        if (blocker === undefined) return [];
        const message = blocker === path ? `${user} cannot write to ${path}` : `${user} cannot create ${path}: ${blocker} is not writable`;
        const fix = remedy`Run ${createDirectoryCommand(host, user, path)} as root on ${host}, or choose another directory in the inventory.`;
        return [crit(host, path, message, fix)];
      });
      return failures.length > 0 ? failures : [ok(host, paths.size, 'all data directories are writable or can be created')];
    }),
});
