import { pluralize } from '../util/text.js';
import type { ExecResult } from '../flows/exec.js';

export function formatExecResult({ hosts, mostBytes, remaining }: ExecResult): string {
  const lines = hosts.flatMap(({ host, exitCode, stdout, stderr, truncated }) => {
    const output = [stdout, stderr].flatMap((text) => (text === '' ? [] : text.trimEnd().split('\n')));
    const failure = exitCode === null ? 'no exit code (timeout or connection failure)' : `exited with ${exitCode}`;
    const notices = [...(truncated ? [truncationNotice(mostBytes)] : []), ...(exitCode === 0 ? [] : [failure])];
    return [...output, ...notices].map((line) => `${host}  ${line}`);
  });
  return [...lines, ...(remaining === undefined ? [] : [closingLine(hosts, remaining)])].join('\n');
}

function closingLine(hosts: ExecResult['hosts'], remaining: readonly string[]): string {
  if (remaining.length > 0)
    return `Not done on ${pluralize(remaining.length, 'host')}. To continue, run the command again with --limit ${remaining.join()}.`;
  const rebooted = hosts.flatMap(({ host, rebooted }) => (rebooted === true ? [host] : []));
  return `Done on ${pluralize(hosts.length, 'host')}. ${rebooted.length === 0 ? 'No host rebooted' : `Rebooted: ${rebooted.join(', ')}`}.`;
}

const truncationNotice = (maxBytes: number): string =>
  `fams-ops: output truncated: stdout or stderr exceeded ${(maxBytes / 2 ** 20).toFixed(1)} MiB. Redirect it to a file on the host, or filter it.`;
