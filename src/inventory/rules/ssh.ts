// SSH settings that a host's kind of connection cannot honour.
import { inventoryPathOf, type InventoryRuleContext } from './context.js';

/** ssh interprets these in a path, and not every release has an escape for them. */
const SPECIAL_TO_OPENSSH = /["\\]|\$\{/;

export function checkSshSettings(context: InventoryRuleContext): void {
  const reported = new Set<string>();
  for (const [i, { connection, ssh }] of context.cluster.hosts.entries()) {
    const refuse = (key: string, message: string, hint: string): void => {
      const path = inventoryPathOf(context, i, ['ssh', key]);
      if (!reported.has(path.join())) context.problems.error(path, message, hint);
      reported.add(path.join());
    };
    if (connection === 'local' && ssh.runAs !== undefined)
      refuse('runAs', 'cannot be used with connection: local', 'Run fams-ops as that account, and set ssh: { runAs: null } for this host.');
    for (const key of ['identityFile', 'knownHostsFile'] as const)
      if (connection === 'openssh' && ssh.given.includes(key) && SPECIAL_TO_OPENSSH.test(ssh[key] ?? ''))
        refuse(key, 'cannot contain ", \\ or ${ with connection: openssh', 'Rename the file, or name it in ~/.ssh/config instead.');
  }
}
