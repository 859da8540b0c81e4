// logs: prints a component's log from all its hosts, with each line prefixed by the host name.
import { loadRemoteScript } from '../hosts/session/scripts.js';
import { errorMessageOf } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import type { HostName } from '../model/cluster.js';
import type { PlacedInstance } from '../model/resolved.js';
import type { HostSession } from '../model/session.js';
import { withConnections } from '../run/connections.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { componentNamed, requireKnownComponents, requireHostsInInventory, hostAndComponentFilter } from '../run/scope.js';
import { resolveClusterFromInventory } from '../run/assumed.js';
import { maskSparkSecrets } from '../util/spark-secret.js';
import { relocateFeatureRoles } from '../registry/plan.js';

export interface LogLine {
  readonly host: HostName;
  readonly line: string;
}

export interface LogsResult {
  readonly component: string;
  /** Empty with --follow, where lines are only streamed to `onLine`. */
  readonly lines: readonly LogLine[];
  /** True if `lines` hit the size limit for one JSON document. `onLine` still received every line. */
  readonly truncated: boolean;
  readonly hosts: readonly { readonly host: HostName; readonly lines: number; readonly error: string | null }[];
}

export interface LogsOptions extends FlowOptions {
  readonly component: string;
  readonly lines: number;
  readonly follow: boolean;
  readonly onLine: (line: LogLine) => void;
}

/** Size limit for `lines`, in UTF-16 code units. */
const MAX_TOTAL_LENGTH = 64 << 20;

export async function logs(options: LogsOptions): Promise<Outcome<LogsResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireHostsInInventory(cluster, options.limit);
  requireKnownComponents(resolveClusterFromInventory(cluster), [options.component]);
  const component = componentNamed(options.component, cluster);
  const chosen = hostAndComponentFilter(options.limit, [component]);
  const placedWith = (isReachable: (host: HostName) => boolean): readonly PlacedInstance[] =>
    resolveClusterFromInventory(relocateFeatureRoles(cluster, isReachable)).placed.filter(({ instance }) => chosen(instance));
  const declared = placedWith(() => true).map(({ instance }) => instance.host.name);
  // An application may have moved to another host, because its own is lost.
  const wanted = new Set([...declared, ...placedWith((host) => !declared.includes(host)).map(({ instance }) => instance.host.name)]);
  const lines: LogLine[] = [];
  let remaining = options.follow ? 0 : MAX_TOTAL_LENGTH;
  let truncated = false;
  const onLine = (line: LogLine): void => {
    remaining -= line.line.length;
    if (remaining > 0) lines.push(line);
    else truncated ||= !options.follow;
    options.onLine(line);
  };
  return withConnections({ ...cluster, hosts: cluster.hosts.filter((host) => wanted.has(host.name)) }, options, async (connections) => {
    const hosts = await Promise.all(
      placedWith((host) => !connections.failures.has(host)).map(async (placement) => {
        const host = placement.instance.host.name;
        const session = connections.sessions.get(host);
        if (session === undefined) return { host, lines: 0, error: connections.failures.get(host)?.message ?? 'not connected' };
        return { host, ...(await tail(session, placement, { ...options, onLine })) };
      }),
    );
    const failed = hosts.filter((host) => host.error !== null).length;
    const exitCode = failed === 0 ? 0 : failed === hosts.length ? 4 : 3;
    return { cluster: cluster.name, ok: failed === 0, exitCode, result: { component: options.component, lines, truncated, hosts } };
  });
}

async function tail(
  session: HostSession,
  { layout }: PlacedInstance,
  { lines, follow, onLine, signal }: LogsOptions,
): Promise<{ lines: number; error: string | null }> {
  let count = 0;
  const logLines = new LogLineSplitter((line) => {
    count += 1;
    onLine({ host: session.host, line: maskSparkSecrets(line) });
  });
  try {
    const args = [String(lines), follow ? 'follow' : 'once', ...layout.service.logs];
    for await (const { bytes } of session.follow(loadRemoteScript('tail'), args, { signal })) logLines.add(bytes);
    logLines.end();
    return { lines: count, error: null };
  } catch (error) {
    return { lines: count, error: errorMessageOf(error) };
  }
}

/** In UTF-16 code units; far more than a healthy service writes. */
export const MAX_LOG_LINE_LENGTH = 1 << 16;
export const TRUNCATION_SUFFIX = ` ... (truncated by fams-ops: line exceeds ${MAX_LOG_LINE_LENGTH} characters)`;

/** Splits a byte stream into lines of limited length, in linear time: a log may contain a line that never ends. */
export class LogLineSplitter {
  private readonly decoder = new TextDecoder();
  private readonly emit: (line: string) => void;
  private parts: string[] = [];
  private length = 0;
  /** True once the current line has been emitted in truncated form. */
  private isTruncated = false;

  constructor(emit: (line: string) => void) {
    this.emit = emit;
  }

  add(bytes: Uint8Array): void {
    const text = this.decoder.decode(bytes, { stream: true });
    let from = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      this.extend(text.slice(from, end));
      this.endLine();
      from = end + 1;
    }
    this.extend(text.slice(from));
  }

  end(): void {
    this.extend(this.decoder.decode());
    if (this.length > 0 || this.isTruncated) this.endLine();
  }

  private extend(text: string): void {
    if (this.isTruncated || text === '') return;
    const remaining = MAX_LOG_LINE_LENGTH - this.length;
    this.parts.push(text.slice(0, remaining));
    this.length += Math.min(text.length, remaining);
    if (text.length <= remaining) return;
    // Emit the truncated line now, because its newline may never arrive.
    this.emit(this.parts.join('') + TRUNCATION_SUFFIX);
    this.isTruncated = true;
    this.parts = [];
    this.length = 0;
  }

  private endLine(): void {
    if (!this.isTruncated) this.emit(this.parts.join(''));
    this.isTruncated = false;
    this.parts = [];
    this.length = 0;
  }
}
