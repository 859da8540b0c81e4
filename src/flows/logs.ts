// logs: prints the end of a component's log from all its hosts, or searches the logs.
import { loadRemoteScript } from '../hosts/session/scripts.js';
import { AppError, errorMessageOf } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import type { HostName } from '../model/cluster.js';
import type { PlacedInstance } from '../model/resolved.js';
import type { HostSession } from '../model/session.js';
import { withConnections, type HostConnections } from '../run/connections.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { componentNamed, requireKnownComponents, requireHostsInInventory, hostAndComponentFilter } from '../run/scope.js';
import { resolveClusterFromInventory } from '../run/assumed.js';
import { groupBy } from '../util/collections.js';
import { formatLocalTime } from '../util/local-time.js';
import { maskSparkSecrets } from '../util/spark-secret.js';
import { pluralize } from '../util/text.js';
import { relocateFeatureRoles } from '../registry/plan.js';
import { componentSpecOf } from '../registry/specs.js';
import { parseSinceFlag } from './history.js';
import { LogLineSplitter } from './logs/lines.js';
import { readUtcOffsetMs, searchLog, type FoundLine, type LogQuery } from './logs/search.js';

export interface LogLine {
  readonly host: HostName;
  readonly component: string;
  readonly line: string;
}

interface HostLogs {
  readonly host: HostName;
  readonly lines: number;
  readonly error: string | null;
}

export interface LogsResult {
  /** Null for a search of all components. */
  readonly component: string | null;
  /** Empty with --follow, where lines are only streamed to `onLine`. */
  readonly lines: readonly LogLine[];
  /** True if a search has found more than the number of lines, or if `lines` hit the size limit for one JSON document. */
  readonly truncated: boolean;
  /** Only for a search: the time from which all logs are complete, ISO 8601 UTC. */
  readonly completeSince: string | null;
  readonly hosts: readonly HostLogs[];
}

export interface LogsOptions extends FlowOptions {
  readonly component: string | null;
  /** From each log, or in total for a search. Null for the default. */
  readonly lines: number | null;
  readonly grep?: string | undefined;
  /** As the user typed it. */
  readonly since?: string | undefined;
  readonly follow: boolean;
  readonly onLine: (line: LogLine) => void;
}

type Reading = Pick<LogsResult, 'truncated' | 'completeSince' | 'hosts'>;

const DEFAULT_LINES = 50;
const DEFAULT_SEARCH_LINES = 100_000;
/** Size limit for `lines`, in UTF-16 code units. */
const MAX_TOTAL_LENGTH = 64 << 20;

export async function logs(options: LogsOptions): Promise<Outcome<LogsResult>> {
  const query = queryOf(options);
  const { cluster } = await loadInventory(options.inventory);
  requireHostsInInventory(cluster, options.limit);
  const names = options.component === null ? [] : [options.component];
  requireKnownComponents(resolveClusterFromInventory(cluster), names);
  const components = names.map((name) => componentNamed(name, cluster));
  const chosen = hostAndComponentFilter(options.limit, components);
  const placedWith = (isReachable: (host: HostName) => boolean): readonly PlacedInstance[] =>
    resolveClusterFromInventory(relocateFeatureRoles(cluster, isReachable)).placed.filter(({ instance }) => chosen(instance));
  const declared = placedWith(() => true).map(({ instance }) => instance.host.name);
  // An application may have moved to another host, because its own is lost.
  const wanted = new Set([...declared, ...placedWith((host) => !declared.includes(host)).map(({ instance }) => instance.host.name)]);
  const lines: LogLine[] = [];
  let remaining = options.follow ? 0 : MAX_TOTAL_LENGTH;
  const onLine = (raw: LogLine): void => {
    const line = { ...raw, line: maskSparkSecrets(raw.line) };
    remaining -= line.line.length;
    if (remaining > 0) lines.push(line);
    options.onLine(line);
  };
  return withConnections({ ...cluster, hosts: cluster.hosts.filter((host) => wanted.has(host.name)) }, options, async (connections) => {
    const placed = placedWith((host) => !connections.failures.has(host));
    const printing = { ...options, onLine };
    const reading = await (query === null ? tailAll(placed, connections, printing) : searchAll(placed, connections, query, printing));
    const failed = reading.hosts.filter((host) => host.error !== null).length;
    const exitCode = failed === 0 ? 0 : failed === reading.hosts.length ? 4 : 3;
    const truncated = reading.truncated || (remaining <= 0 && !options.follow);
    return { cluster: cluster.name, ok: failed === 0, exitCode, result: { component: options.component, lines, ...reading, truncated } };
  });
}

/** Null unless the options ask for a search. @throws AppError USAGE */
function queryOf({ component, grep, since, lines, follow, signal }: LogsOptions): LogQuery | null {
  if (grep === '' || grep?.includes('\n') === true)
    throw new AppError('USAGE', '--grep needs a text of one line.', { todo: ['Pass a part of the line, such as --grep order-4711.'] });
  if (!follow && (grep !== undefined || since !== undefined)) {
    const from = since === undefined ? 0 : Math.max(0, parseSinceFlag(since, Date.now()));
    if (from > Date.now())
      throw new AppError('USAGE', `--since ${formatLocalTime(from)} is in the future.`, { todo: ['Use an earlier time.'] });
    return { text: grep ?? '', since: from, count: lines ?? DEFAULT_SEARCH_LINES, signal };
  }
  if (component !== null) return null;
  throw new AppError('USAGE', 'The component is missing.', {
    todo: ['Name one, as in "fams-ops logs kafka", or search all with --grep or --since.'],
  });
}

function sessionOf(host: HostName, { sessions, failures }: HostConnections): HostSession {
  const session = sessions.get(host);
  if (session === undefined) throw failures.get(host) ?? new Error('not connected');
  return session;
}

async function tailAll(placed: readonly PlacedInstance[], connections: HostConnections, options: LogsOptions): Promise<Reading> {
  const { lines, grep = '', follow, onLine, signal } = options;
  const tail = async ({ instance: { host, component }, layout }: PlacedInstance): Promise<HostLogs> => {
    let count = 0;
    const splitter = new LogLineSplitter((line) => {
      if (!line.includes(grep)) return;
      count += 1;
      onLine({ host: host.name, component, line });
    });
    try {
      const args = [String(lines ?? DEFAULT_LINES), follow ? 'follow' : 'once', ...layout.service.logs];
      for await (const { bytes } of sessionOf(host.name, connections).follow(loadRemoteScript('tail'), args, { signal }))
        splitter.add(bytes);
      splitter.end();
      return { host: host.name, lines: count, error: null };
    } catch (error) {
      return { host: host.name, lines: count, error: errorMessageOf(error) };
    }
  };
  return { hosts: await Promise.all(placed.map(tail)), truncated: false, completeSince: null };
}

/** Prints the last lines that were found, in the order of their times. */
async function searchAll(
  placed: readonly PlacedInstance[],
  connections: HostConnections,
  query: LogQuery,
  options: LogsOptions,
): Promise<Reading> {
  // One more line than is printed shows that there are others.
  const extended = { ...query, count: query.count + 1 };
  let found: readonly (LogLine & FoundLine)[] = [];
  const starts: LogStart[] = [];
  const searchHost = async (host: HostName, instances: readonly PlacedInstance[]): Promise<readonly unknown[]> => {
    const session = sessionOf(host, connections);
    const utcOffsetMs = await readUtcOffsetMs(session, query.since || Date.now(), query.signal);
    const errors: unknown[] = [];
    for (const { instance, layout } of instances)
      for (const [i, path] of layout.service.logs.entries())
        try {
          const { component } = instance;
          const log = { path, utcOffsetMs, hasEntries: path.endsWith('.log') && componentSpecOf(component).hasPlainLog !== true };
          const { lines, oldest } = await searchLog(session, log, extended);
          found = [...found, ...lines.map((line) => ({ ...line, host, component }))].sort(byTime).slice(-extended.count);
          if (i === 0 && oldest !== null) starts.push({ host, component, time: oldest });
        } catch (error) {
          errors.push(error);
        }
    return errors;
  };
  const searched = await Promise.all(
    [...groupBy(placed, ({ instance }) => instance.host.name)].map(async ([host, instances]) => ({
      host,
      errors: await searchHost(host, instances).catch((error: unknown) => [error]),
    })),
  );
  query.signal.throwIfAborted();
  const shown = found.slice(-query.count);
  for (const { host, component, line } of shown) options.onLine({ host, component, line });
  const [truncated, latest] = [found.length > shown.length, starts.sort(byTime).at(-1)];
  options.sink({ kind: 'note', text: describeSearch(shown.length, truncated, latest, query) });
  const hosts = searched.map(({ host, errors }) => ({
    host,
    lines: shown.filter((line) => line.host === host).length,
    error: [...new Set(errors.map(errorMessageOf))].join('; ') || null,
  }));
  return { hosts, truncated, completeSince: latest === undefined ? null : new Date(latest.time).toISOString() };
}

type LogStart = Omit<LogLine, 'line'> & Pick<FoundLine, 'time'>;

const byTime = (a: LogStart, b: LogStart): number => a.time - b.time || a.host.localeCompare(b.host, 'en');

/** @param latest the log that goes back least far */
function describeSearch(count: number, isTruncated: boolean, latest: LogStart | undefined, { since }: LogQuery): string {
  const lines = `${pluralize(count, 'line')}${since === 0 ? '' : ` since ${formatLocalTime(since)}`}`;
  if (isTruncated) return `Showing only the last ${lines}.`;
  if (latest === undefined || latest.time <= since) return `Found ${lines}.`;
  return `Found ${lines}. The log of ${latest.component} on ${latest.host} goes back only to ${formatLocalTime(latest.time)}.`;
}
