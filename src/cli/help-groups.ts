/** Commands by task, for the root help and docs/commands.md. Subcommands such as `topics show` are listed with their parent. */
export const HELP_COMMAND_GROUPS: readonly { readonly title: string; readonly commands: readonly string[] }[] = [
  { title: 'Setup commands', commands: ['doctor', 'init', 'check', 'firewall', 'plan', 'provision', 'demo', 'bundle', 'render'] },
  {
    title: 'Inspection commands',
    commands: ['status', 'verify', 'web', 'topics', 'groups', 'connectors', 'history', 'logs', 'client-config', 'monitor'],
  },
  { title: 'Maintenance commands', commands: ['start', 'stop', 'restart', 'exec', 'drain', 'rebalance', 'destroy'] },
  { title: 'Streaming commands', commands: ['launch', 'hot', 'feed', 'submit'] },
  { title: 'Recovery commands', commands: ['backup', 'restore', 'failover', 'whatif', 'replace', 'diag', 'unlock'] },
];
