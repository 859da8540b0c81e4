import type { HealthCheckCatalog } from '../flows/verify.js';
import { formatTable } from './terminal/table.js';
import { stdoutWidth } from './verdict.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';

type Checks = HealthCheckCatalog['checks'];
type ListedCheck = Checks[number];

/** Wrap width limit, even on wider terminals, for readability. */
const MAX_COLUMNS = 100;

export function formatCheckList(checks: Checks): string {
  const rows = checks.map((check) => [check.id, check.title, check.slow ? 'slow' : 'always', limitsOf(check)]);
  return [
    formatTable([['CHECK', 'DESCRIPTION', 'RUNS', 'LIMITS'], ...rows]),
    '',
    'RUNS: slow checks are skipped with --fast.',
    'Override limits in the inventory: verify: { CHECK: { LIMIT: NUMBER } }. For details: fams-ops verify --explain CHECK',
  ].join('\n');
}

export function formatCheckExplanations(checks: Checks, columns = stdoutWidth() || MAX_COLUMNS): string {
  const width = Math.min(columns, MAX_COLUMNS);
  return checks
    .map((check) =>
      [
        `${check.id}: ${check.title}`,
        wrapWithHangingIndent('  ', check.explain, width),
        `  runs:    ${check.slow ? 'unless --fast is given' : 'always'}`,
        `  limits:  ${limitsOf(check) || 'none'}`,
        ...Object.entries(check.limits)
          .slice(0, 1)
          .map(([name, value]) => `  config:  verify: { ${check.id}: { ${name}: ${value} } } in the inventory`),
        `  skip:    fams-ops verify --skip ${check.id}`,
      ].join('\n'),
    )
    .join('\n\n');
}

const limitsOf = ({ limits }: ListedCheck): string =>
  Object.entries(limits)
    .map(([name, value]) => `${name} ${value}`)
    .join(', ');
