// Every command of the CLI, and what it can do to the things that were launched. health.test.ts requires a row for each.
import type { RequestName } from './commands.js';

/** The requests with which the simulation runs the command, or why it need not. */
export type Operation =
  | readonly RequestName[]
  /** It starts, stops and removes no service, and changes no record of one. */
  | 'changes no service'
  /** The simulation has no applications, backups or pairs. This is the file below `test` that judges health after the command. */
  | { readonly testedIn: string };

const NONE = 'changes no service';

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  applications: NONE,
  'applications reset': { testedIn: 'cluster/applications-lost-host' },
  backup: NONE,
  bundle: NONE,
  check: NONE,
  'client-config': NONE,
  connectors: NONE,
  'connectors reset': NONE,
  'connectors restart': NONE,
  'connectors show': NONE,
  demo: { testedIn: 'cluster/demo' },
  destroy: ['destroy'],
  diag: NONE,
  doctor: NONE,
  drain: NONE,
  exec: { testedIn: 'cluster/exec-rolling' },
  failover: { testedIn: 'unit/applications/not-running' },
  feed: NONE,
  firewall: NONE,
  groups: NONE,
  'groups delete': NONE,
  'groups reset': NONE,
  'groups show': NONE,
  history: NONE,
  hot: NONE,
  'hot reset': { testedIn: 'cluster/streaming-defaults' },
  init: NONE,
  launch: ['launch', 'launch --stop'],
  logs: NONE,
  monitor: NONE,
  'monitor install': NONE,
  'monitor run': NONE,
  'monitor silence': NONE,
  'monitor status': NONE,
  'monitor uninstall': NONE,
  plan: NONE,
  provision: ['provision'],
  rebalance: ['rebalance'],
  render: NONE,
  replace: ['replace'],
  restart: ['restart', 'restart kafka'],
  restore: { testedIn: 'cluster/applications-lost-host' },
  start: ['start'],
  status: NONE,
  stop: ['stop', 'stop kafka'],
  submit: NONE,
  topics: NONE,
  'topics delete': NONE,
  'topics produce': NONE,
  'topics purge': NONE,
  'topics show': NONE,
  'topics tail': NONE,
  'topics trim': NONE,
  unlock: NONE,
  verify: NONE,
  web: NONE,
  whatif: NONE,
};
