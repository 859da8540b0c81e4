// Runs reach-limits.sh, the read-only script that reports the process limits of a host and starts its Java, and parses its output.
import { heapSizeToKb } from '../../service-files/jvm.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { HostFacts } from '../../model/facts.js';
import type { LiveCluster } from '../../model/live.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import { instancesPlacedOnHost } from './hosts.js';
import type { HostName } from '../../model/cluster.js';
import { installedJavaOf } from '../../model/queries/java.js';

/** Process limits and system settings of a host, and the result of starting its Java. */
export interface HostOsLimits {
  /** Hard limit on open files per process; Infinity if unlimited, null if it could not be read. */
  readonly openFiles: number | null;
  readonly swappiness: number | null;
  /** File system type and mount options, by mount point. */
  readonly mounts: ReadonlyMap<string, { readonly kind: string; readonly options: readonly string[] }>;
  readonly musl: boolean;
  /** Maps each directory that cannot be created or written to the path component that blocks it. */
  readonly blockedDirs: ReadonlyMap<string, string>;
  /** The hostname and whether it resolves. `unasked`: it is not in /etc/hosts, and no tool is available to query DNS. */
  readonly hostname: { readonly name: string; readonly answer: 'known' | 'unknown' | 'unasked' };
  /** Whether systemd-logind kills the processes of this user at logout; null if the login is not a logind session. */
  readonly killsOnLogout: 'yes' | 'no' | 'unknown' | null;
  /** Result of `java -version` with the largest heap of the host; null if no Java was found. */
  readonly java: { readonly exitCode: number; readonly output: string } | null;
}

export interface PortProbeResult {
  readonly to: HostName;
  readonly port: number;
  /** `silent`: timed out. `unreachable`: no route. `unnamed`: the name has no usable address. `forbidden`: sshd refuses forwarding. */
  readonly outcome: 'connected' | 'refused' | 'silent' | 'unreachable' | 'unnamed' | 'forbidden' | 'failed';
  readonly detail: string;
}

export const OS_LIMITS_READ_TIMEOUT_MS = 40_000;

/** Throws if the host does not respond or its output is malformed. */
export async function readHostOsLimits(facts: HostFacts, resolved: ResolvedCluster, live: LiveCluster): Promise<HostOsLimits> {
  const heaps = instancesPlacedOnHost(resolved, facts.host).flatMap(({ layout }) => layout.heaps);
  const largest = heaps.reduce((max, heap) => (heapSizeToKb(heap) > heapSizeToKb(max) ? heap : max), heaps[0] ?? '16m');
  const directories = [
    ...new Set(instancesPlacedOnHost(resolved, facts.host).flatMap(({ layout }) => layout.dataDirs.map(({ path }) => path))),
  ];
  const [first] = instancesPlacedOnHost(resolved, facts.host);
  const java = first === undefined ? facts.java : installedJavaOf(first.instance, facts);
  const args = [java?.home ?? '', largest, ...directories];
  const session = live.session(facts.host);
  const outcome = await session.run(loadRemoteScript('reach-limits'), args, { deadlineMs: OS_LIMITS_READ_TIMEOUT_MS, signal: live.signal });
  const { stdout } = requireScriptSuccess(session, outcome, 'report its process limits');
  const limits = parseHostOsLimits(stdout, directories);
  if (limits === null) throw new Error(`unexpected output: ${stdout.slice(0, 200)}`);
  return limits;
}

/** Returns null if the output is malformed. @param directories the directories that were passed to reach-limits.sh */
export function parseHostOsLimits(output: string, directories: readonly string[] = []): HostOsLimits | null {
  const lines = output.split('\n');
  if (lines[0] !== 'fams-limits 1') return null;
  const java = lines.findIndex((line) => line.startsWith('java '));
  if (java < 0) return null;
  const records = lines.slice(1, java).map((line) => line.split(' '));
  const valuesOf = (key: string): readonly string[] => records.find(([first]) => first === key)?.slice(1) ?? [];
  const [files = ''] = valuesOf('files');
  const [answer, ...name] = valuesOf('own-name');
  const [logout] = valuesOf('logout');
  const exit = lines[java]?.split(' ')[1] ?? '';
  return {
    openFiles: files === 'unlimited' ? Infinity : parseNumber(files),
    swappiness: parseNumber(valuesOf('swappiness')[0] ?? ''),
    // A later mount hides an earlier one at the same mount point.
    mounts: new Map(records.flatMap(([key, ...rest]) => (key === 'mount' ? [mountOf(rest)] : []))),
    musl: valuesOf('libc')[0] === 'musl',
    blockedDirs: new Map(
      records.flatMap(([key, index = '', ...blocker]): readonly (readonly [string, string])[] => {
        const directory = key === 'obstacle' ? directories[Number(index)] : undefined;
        return directory === undefined ? [] : [[directory, blocker.join(' ')]];
      }),
    ),
    hostname: { name: name.join(' '), answer: answer === 'known' || answer === 'unknown' ? answer : 'unasked' },
    killsOnLogout: logout === undefined ? null : logout === 'yes' || logout === 'no' ? logout : 'unknown',
    java: exit === 'absent' ? null : { exitCode: parseNumber(exit) ?? 1, output: lines.slice(java + 1).join('\n') },
  };
}

const mountOf = ([mount = '', kind = '', options = '']: readonly string[]) =>
  [unescapeOctal(mount), { kind, options: options.split(',') }] as const;

const parseNumber = (text: string): number | null => (/^\d+$/.test(text) ? Number(text) : null);

/** /proc/mounts escapes spaces, tabs, newlines and backslashes as three octal digits. */
const unescapeOctal = (text: string): string =>
  text.replace(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(parseInt(digits, 8)));
