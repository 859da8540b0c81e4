import { check, facts, crit, ok, remedy } from '../../model/checks/check.js';
import { evaluateEachHost, createDirectoryCommand } from './hosts.js';

export const hostDiskRoots = check({
  id: 'host.disk-roots',
  title: 'Data directories are not file system roots',
  phase: 'before',
  needs: { facts },
  explain:
    'The root of an ext file system contains a lost+found directory. A broker treats every directory in log.dirs as a partition and ' +
    'fails to start if one is not named like a partition. Use a subdirectory of the mount point instead.',
  judge: ({ facts }, resolved) =>
    evaluateEachHost(facts, resolved, ({ host, user, dirs }, placed) => {
      const findings = placed.flatMap(({ instance, layout }) =>
        layout.dataDirs.flatMap(({ path, fatal = [] }) => {
          const dir = dirs[path];
          const names = dir?.kind === 'dir' ? fatal.filter((name) => dir.entries.includes(name)) : [];
          const subdirectory = `${path.replace(/\/$/, '')}/${instance.component}`;
          return names.map((name) =>
            crit(
              `${host}/${instance.component}`,
              path,
              `${path} contains ${name}, which prevents ${instance.component} from starting`,
              remedy`Set a subdirectory such as ${subdirectory} in the inventory, and create it as root on ${host}: ${createDirectoryCommand(host, user, subdirectory)}.`,
            ),
          );
        }),
      );
      return findings.length > 0 ? findings : [ok(host, 0, 'no data directory contains entries that prevent startup')];
    }),
});
