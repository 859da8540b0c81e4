/** Commands by task, for the root help and docs/reference/commands.md. Subcommands such as `topics show` are listed with their parent. */
export const HELP_COMMAND_GROUPS: readonly { readonly title: string; readonly commands: readonly string[] }[] = [
  { title: 'Setup commands', commands: ['doctor', 'init', 'check', 'firewall', 'plan', 'provision', 'demo', 'bundle', 'render'] },
  {
    title: 'Inspection commands',
    commands: ['status', 'verify', 'web', 'topics', 'groups', 'connectors', 'history', 'logs', 'client-config', 'monitor'],
  },
  { title: 'Maintenance commands', commands: ['start', 'stop', 'restart', 'exec', 'drain', 'rebalance', 'destroy'] },
  { title: 'Streaming commands', commands: ['launch', 'applications', 'hot', 'feed', 'submit'] },
  { title: 'Recovery commands', commands: ['backup', 'restore', 'failover', 'whatif', 'replace', 'diag', 'unlock'] },
];

/** Every command parses --limit, but only these restrict their work to those hosts, so only their help lists it. */
export const COMMANDS_WITH_LIMIT: readonly string[] = [
  ...['firewall', 'plan', 'provision', 'render', 'history', 'logs'],
  ...['start', 'stop', 'restart', 'exec', 'destroy', 'launch', 'feed', 'submit', 'applications:reset', 'restore'],
];
