import type { DoctorResult } from '../flows/doctor.js';
import { colorize } from './terminal/terminal.js';
import { wrapWithHangingIndent } from './terminal/wrap.js';
import { STATUS_COLOURS, stdoutWidth } from './verdict.js';

const SUMMARIES: Readonly<Record<DoctorResult['status'], string>> = {
  ok: 'This machine is ready to run fams-ops.',
  warn: 'fams-ops can run on this machine, but there are warnings.',
  crit: 'fams-ops cannot run on this machine until the problems above are fixed.',
};

export function formatDoctorResult({ status, checks, next }: DoctorResult, columns = stdoutWidth()): string {
  const widest = Math.max(...checks.map(({ id }) => id.length));
  const lines = checks.flatMap((finding) => {
    const head = `${colorize('stdout', STATUS_COLOURS[finding.status], finding.status.padEnd(4))}  ${finding.id.padEnd(widest)}  `;
    const fix = finding.fix === '' ? [] : [wrapWithHangingIndent(`${' '.repeat(widest + 8)}do: `, finding.fix, columns)];
    return [wrapWithHangingIndent(head, finding.message, columns), ...fix];
  });
  const summary = colorize('stdout', STATUS_COLOURS[status], SUMMARIES[status]);
  return [...lines, '', summary, ...(status === 'crit' ? [] : [`Next: ${next}`])].join('\n');
}
