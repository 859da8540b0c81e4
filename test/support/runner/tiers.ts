// The tier of each test file: `quick` runs in `npm test`, `ci` also in `.ci/run`, and `full` only in `npm run test:full`.
// A file that is not listed here is in `full` if it is in test/cluster, and otherwise in `quick`.

export type Tier = 'quick' | 'ci' | 'full';

/** By path below `test`, without `.test.ts`. A name that ends with a slash is a whole folder. */
export const TIERS: Readonly<Record<Tier, readonly string[]>> = {
  quick: ['cluster/main-job'],
  ci: [
    // The test bed, and other real servers.
    'cluster/applications',
    'cluster/commands-kraft',
    'cluster/commands-zookeeper',
    'cluster/kraft-settings',
    'cluster/platform-debian-13',
    'cluster/repairs',
    'cluster/topics',
    // Needs the history of the repository.
    'unit/service-files/fingerprint',
    // As root, it writes a file of the system.
    'unit/support/fresh-machine',
    // Too slow for `npm test`.
    'backup-model/applications',
    'backup-model/random-histories',
    'cli/command-lines',
    'cli/dashboard',
    'cli/dashboard-browser',
    'cli/dashboard-pages',
    'cli/demo-refusals',
    'cli/doctor',
    'cli/environments',
    'cli/hot-module',
    'cli/monitor',
    'cli/monitor-alerts',
    'cli/monitor-run',
    'cli/optional-component',
    'cli/package',
    'cli/secret-leaks',
    'cli/secrets',
    'cli/signals',
    'cli/streams',
    'cli/terminal',
    'cli/verify',
    'jobs/',
    'mirror-model/applications',
    'mirror-model/failover',
    'mirror-model/histories',
    'ssh/connection-pool',
    'ssh/openssh-master',
    'ssh/session-failures',
    'unit/applications/program-state',
    'unit/applications/software/code-upload',
    'unit/applications/software/driver',
    'unit/applications/software/packages',
    'unit/applications/software/wheels',
    'unit/applications/stale-checkout',
    'unit/applications/written-files',
    'unit/apply/executors-killed',
    'unit/apply/service-executor',
    'unit/apply/set-aside',
    'unit/bundle/archive/inspection',
    'unit/bundle/jmx-exporter',
    'unit/bundle/maven/maven',
    'unit/bundle/obtain',
    'unit/bundle/spark-archive',
    'unit/certificates/chain',
    'unit/cli/suggested-commands',
    'unit/hosts/session/shell-text',
    'unit/inventory/any-text',
    'unit/inventory/include-splits',
    'unit/inventory/many-hosts',
    'unit/kafka/kraft/plan/listener-certificates',
    'unit/kafka/live/run-tool',
    'unit/kafka/zk/session-expiry',
    'unit/plan/replicas/racks',
    'unit/run/checkout-includes',
    'unit/run/checkout-merges',
    'unit/run/pki',
    'unit/service-files/cds-archive',
    'unit/service-files/formats/properties',
    'unit/service-files/maintenance',
    'unit/service-files/restart',
    'unit/service-files/retries',
    'unit/service-files/supervise',
    'unit/support/tiers',
    'unit/verify/remedy-data',
    'world/access',
    'world/applications',
    'world/growth',
    'world/instances',
    'world/replicas',
    'world/slips',
    'world/steps',
    'world/world',
  ],
  full: ['cli/monitor-receivers', 'unit/monitor/restic', 'jobs/spark-releases', 'world/mutations'],
};

/** @param file a path from the repository's root */
export function tierOf(file: string): Tier {
  const name = file.replace(/^test\/|\.test\.ts$/g, '');
  const matches = (entry: string): boolean => (entry.endsWith('/') ? name.startsWith(entry) : name === entry);
  const listed = (['full', 'quick', 'ci'] as const).find((tier) => TIERS[tier].some(matches));
  return listed ?? (name.startsWith('cluster/') ? 'full' : 'quick');
}

/** The tiers that a run of Vitest includes. scripts/suites.mjs sets FAMS_OPS_TIER; a run by hand can name any file of `.ci/run`. */
export function selectedTiers(env: NodeJS.ProcessEnv): readonly Tier[] {
  if (env['FAMS_OPS_FULL'] === '1') return ['quick', 'ci', 'full'];
  const tier = env['FAMS_OPS_TIER'];
  return tier === 'quick' || tier === 'ci' ? [tier] : ['quick', 'ci'];
}
