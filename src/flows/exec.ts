// exec: runs a command on every host. The arguments are passed through unchanged.
import { loadRemoteScript } from '../hosts/session/scripts.js';
import { loadInventory } from '../inventory/load.js';
import type { Host, HostName } from '../model/cluster.js';
import { withConnections } from '../run/connections.js';
import { withProgressMessage } from '../run/phase.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import { requireHostsInInventory } from '../run/scope.js';
import { hostErrorTextOf } from '../errors/app-error.js';

export interface HostExecResult {
  readonly host: HostName;
  /** Null if the host was unreachable, the connection was lost or the command timed out. */
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** True if stdout or stderr exceeded the output limit. */
  readonly truncated: boolean;
  /** Only with --rolling: whether the host rebooted. */
  readonly rebooted?: boolean;
}

/** Limits on captured output in bytes: per host's stdout or stderr, and in total. All output ends up in one JSON document. */
const MAX_STREAM_BYTES = 8 << 20;
const MAX_TOTAL_BYTES = 128 << 20;

export interface ExecResult {
  readonly hosts: readonly HostExecResult[];
  /** Output limit in bytes per stream and host. */
  readonly mostBytes: number;
  /** Only with --rolling: the hosts on which the command has not succeeded, or whose services have not recovered. */
  readonly remaining?: readonly HostName[];
}

export interface ExecOptions extends FlowOptions {
  readonly command: readonly string[];
  readonly deadlineMs: number;
}

export async function exec(options: ExecOptions): Promise<Outcome<ExecResult>> {
  const { cluster } = await loadInventory(options.inventory);
  requireHostsInInventory(cluster, options.limit);
  const hosts = cluster.hosts.filter((host) => options.limit.length === 0 || options.limit.includes(host.name));
  const mostBytes = Math.min(MAX_STREAM_BYTES, Math.floor(MAX_TOTAL_BYTES / 2 / Math.max(1, hosts.length)));
  return withConnections({ ...cluster, hosts }, options, async (connections) => {
    const runOn = async ({ name }: Host): Promise<HostExecResult> => {
      const session = connections.sessions.get(name);
      if (session === undefined) {
        const failure = connections.failures.get(name);
        const stderr = failure === undefined ? '' : hostErrorTextOf(failure);
        return { host: name, exitCode: null, stdout: '', stderr, truncated: false };
      }
      const { deadlineMs, signal, command } = options;
      const outcome = await session.run(loadRemoteScript('exec'), command, { deadlineMs, signal, maxOutput: mostBytes });
      const { stdout, stderr, truncated } = outcome;
      if (outcome.kind === 'exit') return { host: name, exitCode: outcome.code, stdout, stderr, truncated };
      const timeout = `timed out after ${deadlineMs / 1000} s`;
      const reason = outcome.kind === 'timed-out' ? timeout : outcome.kind === 'aborted' ? 'interrupted' : outcome.reason;
      return { host: name, exitCode: null, stdout, stderr: `${stderr}fams-ops: ${reason}\n`, truncated };
    };
    const results = await withProgressMessage(options.sink, `Running ${options.command[0] ?? ''}`, () => Promise.all(hosts.map(runOn)));
    const anyUnreachable = connections.failures.size > 0;
    const failed = results.some((result) => result.exitCode !== 0);
    const failureCode = options.signal.aborted ? 130 : anyUnreachable ? 4 : 1;
    return { cluster: cluster.name, ok: !failed, exitCode: failed ? failureCode : 0, result: { hosts: results, mostBytes } };
  });
}
