// Groups findings that share a remedy, so that the dashboard shows each problem and its fix once.
import type { CheckReport, Remedy } from '../../model/check.js';
import { mergeFindings, type MergedFinding } from '../merge-findings.js';

/** Id of the check that the cluster can survive a host failure. Its finding is grouped with any other problem, as a consequence. */
const SPARE_CHECK = 'host.spare';

export interface FindingGroup {
  /** Worst first. */
  readonly findings: readonly [MergedFinding, ...MergedFinding[]];
  readonly remedy: Remedy;
}

/** Id of the check that a service is running. Other findings about that service are treated as consequences and grouped with it. */
const SERVICE_CHECK = 'host.service';
/** Id of the SSH reachability check. Findings without a remedy are treated as consequences of its failure and grouped with it. */
const SSH_CHECK = 'host.ssh';

/** Groups findings that share a remedy or a cause. Each joins the first group that matches. @param reports worst first */
export function groupFindingsByRemedy(reports: readonly CheckReport[]): readonly FindingGroup[] {
  const faults: { readonly findings: [MergedFinding, ...MergedFinding[]]; remedy: Remedy }[] = [];
  const index = new Map<string, number>();
  for (const finding of mergeFindings(reports)) {
    const { report } = finding;
    const at = Math.min(faults.length, ...lookupKeys(report).flatMap((key) => index.get(key) ?? []));
    const fault = faults[at];
    if (fault === undefined) faults.push({ findings: [finding], remedy: report });
    else {
      fault.findings.push(finding);
      const faultCommands = startCommands(fault.remedy);
      if (startCommands(report).some((command) => isLimited(command) && faultCommands.includes(withoutLimit(command))))
        fault.remedy = report;
    }
    for (const key of indexKeys(report)) index.set(key, Math.min(at, index.get(key) ?? at));
  }
  return faults;
}

const indexKeys = (report: CheckReport): readonly string[] => [
  'any',
  `fix ${report.fix}`,
  `target ${report.target}`,
  ...(report.id === SSH_CHECK ? ['unreachable'] : []),
  ...(report.id === SERVICE_CHECK ? [`service ${report.target}`] : []),
  ...startCommands(report).flatMap((command) => [`start ${command}`, `part of ${withoutLimit(command)}`]),
];

function lookupKeys(report: CheckReport): readonly string[] {
  if (report.id === SPARE_CHECK) return ['any'];
  if (report.fix === '') return ['unreachable'];
  return [
    `fix ${report.fix}`,
    `${report.id === SERVICE_CHECK ? 'target' : 'service'} ${report.target}`,
    ...startCommands(report).flatMap((command) => [`start ${command}`, `start ${withoutLimit(command)}`, `part of ${command}`]),
  ];
}

const startCommands = ({ commands }: Remedy): readonly string[] =>
  commands.filter(({ argv }) => argv[0] === 'fams-ops' && argv[1] === 'start').map(({ argv }) => argv.join(' '));

/** Removes --limit from a command, so that `start kafka --limit A` can be matched with `start kafka`. */
const withoutLimit = (command: string): string => command.replace(/ --limit .*/s, '');
const isLimited = (command: string): boolean => withoutLimit(command) !== command;
