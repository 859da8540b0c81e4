// The result of a small write to each data disk.
import { probeWrite, WRITE_PROBE_MS } from '../hosts/write-probe.js';
import { brokenShellRemedy, defineHostDataSource, facts } from '../model/checks/check.js';
import { dataDisksOf } from '../model/queries/disks.js';

/** The problems by mount point. A host on which nothing is installed yet gets no write. */
export const writeProbeSource = defineHostDataSource<ReadonlyMap<string, string>>({
  id: 'writeProbes',
  what: 'the result of a test write',
  fix: brokenShellRemedy,
  inSinglePass: new Map(),
  deadlineMs: facts.deadlineMs + WRITE_PROBE_MS + 2000,
  read: async (host, context) => {
    const { resolved, live } = context;
    const observed = await context.each(facts).get(host);
    if (observed?.ok !== true) return new Map();
    const probes = dataDisksOf(resolved, new Map([[host, observed.value]])).map(async ({ mount, dirs }) => {
      const own = dirs.find(({ path }) => {
        const dir = observed.value.dirs[path];
        return dir?.kind === 'dir' && typeof dir.identity === 'string' && dir.readOnlyMount === undefined;
      });
      const problem = own === undefined ? null : await probeWrite(live.session(host), own.path, live.signal);
      return problem === null ? [] : [[mount, problem] as const];
    });
    return new Map((await Promise.all(probes)).flat());
  },
});
