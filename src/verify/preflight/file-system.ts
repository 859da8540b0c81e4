import { check, facts, ok, warn, remedy, on, reads } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import type { Finding } from '../../model/check.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import type { HostOsLimits } from './read-limits.js';
import { evaluateEachHost } from './hosts.js';

const IN_MEMORY_FS = /^(tmpfs|ramfs)$/;
const NETWORK_FS = /^(nfs|nfs4|cifs|smb3|smbfs|9p|ceph|afs|glusterfs|fuse\.(sshfs|glusterfs|s3fs|ceph.*))$/;

export const hostFileSystem = check({
  id: 'host.file-system',
  title: 'Data is on a local disk',
  phase: 'before',
  needs: { facts, limits: hostOsLimitsSource },
  explain:
    'Data on an in-memory file system (tmpfs) is lost on reboot. On a network file system, locks and the deletion of open files do ' +
    'not behave as Kafka expects, and every metadata change waits for the network.',
  judge: ({ facts, limits }, resolved) =>
    evaluateEachHost(facts, resolved, (host, placed) => {
      const hostLimits = limits.get(host.host);
      return hostLimits === undefined ? [] : judgeMounts(host, placed, hostLimits);
    }),
});

function judgeMounts(host: HostFacts, placed: readonly PlacedInstance[], { mounts: mountInfo }: HostOsLimits): readonly Finding[] {
  const dirs = placed.flatMap(({ layout }) => layout.dataDirs.map((dir) => dir.path));
  const mounts = new Map(dirs.flatMap((path) => (host.dirs[path]?.disk ? [[host.dirs[path].disk.mount, path] as const] : [])));
  return [...mounts].map(([mount, path]) => {
    const kind = mountInfo.get(mount)?.kind ?? null;
    const where = `${path} is on ${mount}`;
    const fix = `Use a directory on a local disk of ${host.host}.`;
    const inspect = remedy`Check ${on(host.host, reads('df -T', path))}.`;
    if (kind === null) return warn(host.host, null, `${where}, whose file system type could not be read`, inspect);
    if (IN_MEMORY_FS.test(kind)) return warn(host.host, kind, `${where}, an in-memory file system (${kind}) that is lost on reboot`, fix);
    if (NETWORK_FS.test(kind)) return warn(host.host, kind, `${where}, a network file system (${kind})`, fix);
    return ok(host.host, kind, `${where} (${kind})`);
  });
}
