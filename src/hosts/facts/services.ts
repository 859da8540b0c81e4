import type { ByComponent } from '../../model/cluster.js';
import type { ChildJvm, HostFacts, HostFactsRequest, RunningJvmFacts, ServiceFacts } from '../../model/facts.js';
import type { LogErrors } from '../../model/log-errors.js';
import type { ParsedScriptOutput } from './records.js';
import { isApplication } from '../../model/queries/applications.js';
import { javaMajor } from '../../model/queries/java.js';
import { procLimitsPath, parseProcFileNumber, procStatusPath } from './file-contents.js';

const STATES = ['running', 'starting', 'stopped', 'failed', 'absent'] as const;
const BOOTED_BY = ['systemd', 'cron'] as const;

export function parseServiceFacts(
  records: ParsedScriptOutput,
  { services, logs = {} }: HostFactsRequest,
  files: ReadonlyMap<string, Buffer>,
): ByComponent<ServiceFacts> {
  const states = records.numbered('service');
  const failureOf = parseFailures(records);
  const oldSupervisors = records.numbered('old-supervisor');
  const managed = records.numbered('managed');
  const down = records.numbered('down');
  const finished = records.numbered('finished');
  const bootedBy = records.numbered('booted-by');
  const runtimes = parseRuntimes(records);
  const removedJavas = records.numbered('removed-java');
  const options = textBlocks(records, 'java-options');
  const children = parseChildren(records, options);
  const logErrorsOf = parseLogErrors(records);
  const software = records.numbered('software');
  return Object.fromEntries(
    services.map((name, i) => {
      const [word, pid = '', supervisor, since, restarts, fingerprint, open, processState] = (states.get(i) ?? '').split(' ');
      const state = STATES.find((candidate) => candidate === word) ?? records.fail(`no entry for service ${name}`);
      const sinceSeconds = numberOrNull(since);
      const version = /-(\d[\d.]{0,20})/.exec(software.get(Number(pid)) ?? '')?.[1];
      const removedJava = removedJavas.get(i);
      const facts: ServiceFacts = {
        state,
        ...(down.has(i) && { stoppedOnPurpose: true }),
        ...(finished.has(i) && { isFinished: true }),
        ...(oldSupervisors.has(i) && { hasOldSupervisor: true }),
        pid: numberOrNull(pid),
        supervisorPid: numberOrNull(supervisor),
        ...(version !== undefined && { version }),
        startedAt: sinceSeconds === null ? null : new Date(sinceSeconds * 1000).toISOString(),
        managed: managed.has(i),
        bootedBy: BOOTED_BY.find((way) => way === bootedBy.get(i)) ?? null,
        restarts: numberOrNull(restarts) ?? 0,
        fingerprint: /^[0-9a-f]{64}$/.test(fingerprint ?? '') ? (fingerprint ?? null) : null,
        ...failureOf(i),
        openFiles: numberOrNull(open),
        // Null if the limit is "unlimited".
        openFilesLimit: parseProcFileNumber(files.get(procLimitsPath(pid)), 'Max open files'),
        processState: /^[A-Za-z]$/.test(processState ?? '') ? (processState ?? null) : null,
        runtime: runtimes.get(i) ?? null,
        ...(removedJava !== undefined && { removedJava }),
        swapKb: parseProcFileNumber(files.get(procStatusPath(pid)), 'VmSwap:'),
        javaOptions: options.get(Number(pid)) ?? null,
        children: children.get(Number(pid)) ?? [],
        complaints: state === 'running' && sinceSeconds !== null && logs[name] !== undefined ? logErrorsOf(i) : null,
      };
      return [name, facts];
    }),
  );
}

type FailureFacts = Pick<ServiceFacts, 'failure' | 'lastExit' | 'exit' | 'isRetrying' | 'attemptPid'>;

/** Returns a lookup of a service's failures and retries by service index. */
function parseFailures(records: ParsedScriptOutput): (service: number) => FailureFacts {
  const failures = records.blocks('failure');
  const waits = records.numbered('waits');
  const retries = records.numbered('retry');
  const failing = records.numbered('failing');
  const attempts = records.numbered('attempt');
  const lastExits = records.numbered('last-exit');
  const exits = records.numbered('exit-fields');
  return (i) => {
    const [status, seconds = null] = (exits.get(i) ?? '').split(' ').map(numberOrNull);
    const attemptPid = numberOrNull(attempts.get(i));
    return {
      failure: failures.get(i)?.toString('utf8').trim() ?? waits.get(i) ?? retryReason(retries.get(i), failing.get(i)),
      ...(lastExits.has(i) && { lastExit: lastExits.get(i) ?? '' }),
      ...(seconds !== null && { exit: { status: status ?? null, seconds } }),
      ...(failing.has(i) && { isRetrying: true }),
      ...(attemptPid !== null && { attemptPid }),
    };
  };
}

/** @param retry the service's `.retry` file: the next start time in epoch seconds, then how the last process exited */
function retryReason(retry: string | undefined, failing: string | undefined): string | null {
  const [, seconds, lastExit = ''] = /^(\d{1,12}) (.*)$/.exec(retry ?? '') ?? [];
  if (seconds === undefined) return failing ?? null;
  return `${failing ?? lastExit}; next start at ${new Date(Number(seconds) * 1000).toISOString()}`;
}

function parseRuntimes(records: ParsedScriptOutput): ReadonlyMap<number, RunningJvmFacts> {
  const homes = records.numbered('runtime-home');
  return new Map(
    [...records.numbered('runtime')].flatMap(([i, text]) => {
      const [replaced, version = ''] = text.split(' ');
      const home = homes.get(i);
      const major = javaMajor(version);
      return home === undefined || major === null ? [] : [[i, { home, version, major, replaced: replaced === 'yes' }] as const];
    }),
  );
}

function parseChildren(records: ParsedScriptOutput, options: ReadonlyMap<number, string>): ReadonlyMap<number, readonly ChildJvm[]> {
  const commands = textBlocks(records, 'arguments');
  const children = new Map<number, ChildJvm[]>();
  for (const [pid, text] of records.numbered('child')) {
    const parent = records.number(text);
    const child = { pid, arguments: (commands.get(pid) ?? '').split('\0').slice(0, -1), javaOptions: options.get(pid) ?? null };
    const siblings = children.get(parent);
    if (siblings === undefined) children.set(parent, [child]);
    else siblings.push(child);
  }
  return children;
}

const textBlocks = (records: ParsedScriptOutput, key: string): ReadonlyMap<number, string> =>
  new Map([...records.blocks(key)].map(([number, text]) => [number, text.toString('utf8').replace(/\n$/, '')]));

/** Accepts at most 12 digits, because a timestamp outside the range of Date would throw. */
const numberOrNull = (word = ''): number | null => (/^\d{1,12}$/.test(word) ? Number(word) : null);

/** Returns a lookup of a running service's log errors by service index. */
function parseLogErrors(records: ParsedScriptOutput): (service: number) => LogErrors {
  const logs = records.numbered('log');
  const lines = records.blocks('lines');
  // The script prints the number of error lines in all logs as `complaints`; the number is missing if grep failed.
  const searchSucceeded = /^\d+$/.test(records.text('complaints') ?? '');
  return (service) => {
    const since = logs.get(service);
    if (since === 'unreadable' || !searchSucceeded) return { readable: false, count: 0, newest: null };
    return logErrorsSince(since ?? '', lines.get(service)?.toString('utf8') ?? '');
  };
}

/** Length of a log timestamp such as `2026-01-31 23:59:59`. */
const TIMESTAMP_LENGTH = 19;

/** @param since the timestamp in the host's local time, a comma, and the same in UTC, in the formats of the logs */
function logErrorsSince(since: string, text: string): LogErrors {
  const [local = '', utc = ''] = since.split(',');
  const lines = text.split('\n').filter((line) => {
    const separator = /^\d{4}-\d\d-\d\d([ T])\d\d:\d\d:\d\d /.exec(line)?.[1];
    return separator !== undefined && line.slice(0, TIMESTAMP_LENGTH) > (separator === 'T' ? utc : local);
  });
  const newest = lines.at(-1)?.slice(TIMESTAMP_LENGTH + 1);
  return { readable: true, count: lines.length, newest: newest?.trim() ?? null };
}

export function parseInstalledApplications(records: ParsedScriptOutput): Pick<HostFacts, 'applications'> {
  const applications = records.of('application').flatMap(({ text }) => (isApplication(text) && /^[\w-]{5,64}$/.test(text) ? [text] : []));
  return applications.length === 0 ? {} : { applications };
}
