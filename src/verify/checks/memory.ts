import { ok, warn, remedy, on, reads, check, facts } from '../../model/checks/check.js';

export const hostMemory = check({
  id: 'host.memory',
  title: 'Hosts have enough available memory',
  needs: { facts },
  limits: { warnMegabytes: 200, warnSwapMegabytes: 16 },
  explain:
    'Checks the memory that is available without swapping (MemAvailable) and the swap usage of each service. A swapped-out JVM can ' +
    'pause so long during garbage collection that its peers consider it dead. Warns if less than warnMegabytes is available, or if a ' +
    'service uses more than warnSwapMegabytes of swap. Both are in MiB.',
  judge: ({ facts }, { cluster }, placed, limits) =>
    cluster.hosts.flatMap(({ name }) => {
      const host = facts.get(name);
      if (host === undefined) return [];
      const available = Math.floor(host.memory.availableKb / 1024);
      const total = Math.floor(host.memory.totalKb / 1024);
      const message = `${available} MiB of ${total} MiB available`;
      const swapped = placed.flatMap(({ instance }) => {
        const kb = instance.host.name === name ? (host.services[instance.component]?.swapKb ?? 0) : 0;
        return kb > limits.warnSwapMegabytes * 1024 ? [`${instance.component} ${Math.floor(kb / 1024)} MiB`] : [];
      });
      const fix = remedy`Check memory usage with ${on(name, reads('ps -eo rss,args --sort=-rss | head'))}. Lower "heap:" in the inventory, or add memory to the host.`;
      if (swapped.length > 0) return [warn(name, available, `${message}; swapped out: ${swapped.join(', ')}`, fix)];
      return [available < limits.warnMegabytes ? warn(name, available, message, fix) : ok(name, available, message)];
    }),
});
