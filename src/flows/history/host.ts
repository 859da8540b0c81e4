// Reads the history data of one host: the run log, service starts and exits, and the boot time.
import { baseDirOf } from '../../service-files/paths.js';
import { ParsedScriptOutput } from '../../hosts/facts/records.js';
import { concatRemoteScripts, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { Cluster, ComponentName, Host, HostName } from '../../model/cluster.js';
import type { HostSession } from '../../model/session.js';

/** Times are epoch ms on the host's clock. */
export interface HostHistory {
  /** Contents of the host's log of fams-ops runs; empty if the file does not exist. */
  readonly runs: string;
  readonly seen: string;
  readonly boot: { readonly id: string; readonly at: number } | null;
  /** Oldest first. */
  readonly services: readonly ServiceLifecycleEvent[];
}

export interface ServiceLifecycleEvent {
  readonly host: HostName;
  readonly component: ComponentName;
  readonly at: number;
  /** `ended`: exited or was killed. `stopped`: stopped through its supervisor. `failed`: will not be restarted. `finished`: an application has exited with 0. */
  readonly kind: 'started' | 'stopped' | 'ended' | 'failed' | 'finished';
  /** Exit status or failure reason, for example `with status 137 (signal KILL)`. */
  readonly how: string;
  /** Source file of the event, relative to the base directory. */
  readonly file: string;
}

const DEADLINE_MS = 20_000;
const MAX_OUTPUT = 8 << 20;

/** @throws AppError COMMAND_FAILED, HOST_LOST or INTERRUPTED */
export async function readHostHistory(session: HostSession, cluster: Cluster, host: Host, signal: AbortSignal): Promise<HostHistory> {
  const outcome = await session.run(concatRemoteScripts('records', 'history-look'), [baseDirOf(cluster, host), ...host.roles], {
    deadlineMs: DEADLINE_MS,
    signal,
    encoding: 'latin1',
    maxOutput: MAX_OUTPUT,
  });
  const { stdout } = requireScriptSuccess(session, outcome, 'read the cluster history');
  return parseHostHistory(host.name, host.roles, stdout);
}

export function parseHostHistory(host: HostName, components: readonly ComponentName[], output: string): HostHistory {
  const records = new ParsedScriptOutput(host, output);
  const text = (key: string): string => records.of(key)[0]?.block?.toString('utf8') ?? '';
  const [id = '', bootedAt = ''] = records.text('booted')?.split(' ') ?? [];
  const events = records.blocks('events');
  return {
    runs: text('runs'),
    seen: text('seen'),
    boot: /^\d+$/.test(bootedAt) ? { id, at: Number(bootedAt) * 1000 } : null,
    services: components.flatMap((component, i) =>
      lines(events.get(i))
        .flatMap((line) => parseEvent(line, { host, component, file: `run/${component}.events` }))
        .toSorted((a, b) => a.at - b.at),
    ),
  };
}

const lines = (block: Buffer | undefined): readonly string[] => block?.toString('utf8').split('\n') ?? [];

type EventSource = Pick<ServiceLifecycleEvent, 'host' | 'component' | 'file'>;

/** Parses a supervisor event such as `1798085471 ended with status 137 (signal KILL) after 300 s`. */
function parseEvent(line: string, source: EventSource): readonly ServiceLifecycleEvent[] {
  const [, seconds, kind, how = ''] = /^(\d{1,12}) (started|stopped|ended|failed|finished)(?: (.*))?$/.exec(line) ?? [];
  return seconds === undefined ? [] : [{ ...source, at: Number(seconds) * 1000, kind: kind as ServiceLifecycleEvent['kind'], how }];
}
