// Pure: parses the output of facts.sh into HostFacts. Tolerates features that a host lacks, but rejects malformed output.
import { isIP } from 'node:net';
import type { HostFactsRequest, HostFacts, JavaFacts, MemoryFacts, ClusterInstallDir, SoftwareDirUsage } from '../../model/facts.js';
import { parseDataDirScans } from './damage.js';
import { parseListeningSockets } from './listeners.js';
import { parseDirFacts, parseFileFacts, parsePreviousSoftware, parseSecretFileFacts, parseSoftwareFacts } from './paths.js';
import { ParsedScriptOutput } from './records.js';
import { dirsToInspect } from './request.js';
import { parseInstalledApplications, parseServiceFacts } from './services.js';
import { MEMINFO_PATH, parseProcFileNumber, splitConcatenatedFiles, UPTIME_PATH } from './file-contents.js';
import { chooseJava, withStableLink, type JavaInUse } from './java.js';
import { javaMajor } from '../../model/queries/java.js';
import { scriptedJavaOf } from '../../model/queries/scripted-java.js';
import { sum } from '../../util/collections.js';

/** Local times at which the script was sent and its output arrived, in epoch ms. */
interface RoundTripTimes {
  readonly beganMs: number;
  readonly endedMs: number;
}

type ClockFacts = Pick<HostFacts, 'clockMs' | 'clockErrorMs' | 'operatorClockMs'>;

const BOOT_METHODS = ['systemd', 'cron', 'idle', 'refused', 'absent', 'unwanted'] as const;

/** @throws AppError COMMAND_FAILED */
export function parseFacts(host: string, request: HostFactsRequest, output: string, roundTrip: RoundTripTimes): HostFacts {
  const records = new ParsedScriptOutput(host, output);
  const system = records.required('system');
  const texts = splitConcatenatedFiles(records, request);
  const services = parseServiceFacts(records, request, texts);
  const files = parseFileFacts(records, request, texts);
  return {
    host,
    user: records.required('user'),
    uid: records.number(records.required('uid')),
    hostname: records.required('hostname'),
    system,
    ...parseDistribution(records),
    bootId: records.required('boot'),
    ...parseClock(records, texts, roundTrip),
    cpus: parseCpus(records),
    memory: parseMemory(texts.get(MEMINFO_PATH)),
    java: chooseJava(parseJavas(records), request.javaRange, javaInUse(request.base, { services, files })),
    missingTools: records.of('missing').map(({ text }) => text),
    homeWritable: records.text('home-writable') === 'yes',
    listeners: parseListeningSockets(records, system, texts),
    files,
    secrets: parseSecretFileFacts(records, request),
    dirs: parseDirFacts(records, dirsToInspect(request), texts),
    ...parseDataDirScans(records, request),
    bundles: parseSoftwareFacts(records, request),
    ...parsePreviousSoftware(records, request),
    occupancy: parseSoftwareDirUsers(records, request),
    links: Object.fromEntries(records.of('link').map(({ block }) => parseLink(block))),
    services,
    ...parseInstalledApplications(records),
    names: parseNames(records, request),
    boot: {
      way:
        BOOT_METHODS.find((way) => way === records.text('boot-way')) ??
        records.fail('missing or invalid "boot-way" (the method that starts services after a reboot)'),
      lingers: records.text('lingers') === 'yes',
      mayLinger: records.text('may-linger') === 'yes',
    },
    installations: parseClusterInstallations(records),
    resolver: records.text('resolver') === 'yes',
  };
}

/** `/proc/uptime` has a resolution of 10 ms. */
const UPTIME_ERROR_MS = 10;

/** Reads the host's clock. The error margin covers network delay (excluding script run time) and rounding if `date` lacks %N. */
function parseClock(records: ParsedScriptOutput, texts: ReadonlyMap<string, Buffer>, { beganMs, endedMs }: RoundTripTimes): ClockFacts {
  const { ms, errorMs } = parseHostTime(records);
  const scriptMs = Math.max(0, uptimeMs(texts.get(UPTIME_PATH)?.toString('utf8')) - uptimeMs(records.text('up')));
  const networkMs = Math.max(0, endedMs - beganMs - scriptMs);
  return {
    clockMs: Math.round(ms + scriptMs / 2),
    operatorClockMs: Math.round((beganMs + endedMs) / 2),
    clockErrorMs: Math.ceil(networkMs / 2) + errorMs + UPTIME_ERROR_MS,
  };
}

const uptimeMs = (text?: string | null): number => 1000 * Number(/^\d{1,12}(\.\d{1,9})?/.exec(text ?? '')?.[0] ?? 0);

/** The host reports nanoseconds, or seconds if its `date` lacks %N. */
function parseHostTime(records: ParsedScriptOutput): { readonly ms: number; readonly errorMs: number } {
  const text = records.required('clock');
  if (/^\d{16,}$/.test(text)) return { ms: Number(text.slice(0, -6)), errorMs: 0 };
  return { ms: records.number(text) * 1000 + 500, errorMs: 500 };
}

/** Counts the CPUs that are both online and allowed for the host's processes. */
function parseCpus(records: ParsedScriptOutput): number {
  const lists = records.text('cpu-list');
  if (lists === null) return records.number(records.required('cpus'));
  const [allowed = '', online = ''] = lists.split(' ');
  const common = parseCpuRanges(allowed, records).flatMap((a) =>
    parseCpuRanges(online, records).map((b) => Math.max(0, Math.min(a.last, b.last) - Math.max(a.first, b.first) + 1)),
  );
  return sum(common);
}

/** Limit on the ranges parsed from a CPU list; far more than any real host has. */
const MAX_RANGES = 500;

/** Parses a kernel CPU list such as `0-3,8`. */
const parseCpuRanges = (list: string, records: ParsedScriptOutput) =>
  list.split(',', MAX_RANGES).map((range) => {
    const [first = '', last = first] = range.split('-');
    return { first: records.number(first), last: records.number(last) };
  });

function parseMemory(text: Buffer | undefined): MemoryFacts {
  const of = (key: string): number => parseProcFileNumber(text, `${key}:`) ?? 0;
  return {
    totalKb: of('MemTotal'),
    // Kernels before 3.14 have no MemAvailable.
    availableKb: parseProcFileNumber(text, 'MemAvailable:') ?? of('MemFree') + of('Buffers') + of('Cached'),
    swapTotalKb: of('SwapTotal'),
    swapFreeKb: of('SwapFree'),
  };
}

function parseJavas(records: ParsedScriptOutput): readonly JavaFacts[] {
  const versions = records.of('java-version');
  const links = records.of('java-link').map(({ block }) => parseLink(block));
  return records.of('java-home').flatMap(({ text: home }, i) => {
    const version = versions[i]?.text ?? '';
    const major = javaMajor(version);
    const linksToHome = links.flatMap(([link, real]) => (real === home ? [link] : []));
    return major === null ? [] : [withStableLink({ home, version, major }, linksToHome)];
  });
}

function javaInUse(base: string, { services, files }: Pick<HostFacts, 'services' | 'files'>): JavaInUse {
  const active = Object.entries(services).filter(([, { state }]) => state === 'running' || state === 'starting');
  return {
    running: Object.values(services).flatMap(({ runtime }) => runtime?.home ?? []),
    scripted: active.flatMap(([name]) => scriptedJavaOf(files[`${base}/bin/${name}.run`]) ?? []),
  };
}

function parseDistribution(records: ParsedScriptOutput): Pick<HostFacts, 'os' | 'libc'> {
  const lines = records.of('os-release').map(({ text }) => text.replace(/["']/g, ''));
  const valueOf = (key: string): string => lines.find((line) => line.startsWith(`${key}=`))?.slice(key.length + 1) ?? '';
  const ids = `${valueOf('ID')} ${valueOf('ID_LIKE')}`.split(' ').filter((id) => id !== '');
  return {
    ...(ids.length > 0 && { os: { ids, version: valueOf('VERSION_ID') } }),
    ...(records.text('libc') === 'musl' && { libc: 'musl' }),
  };
}

function parseLink(block: Buffer | null): readonly [string, string] {
  const [path = '', real = ''] = (block?.toString('utf8') ?? '').split('\0');
  return [path, real];
}

function parseNames(records: ParsedScriptOutput, { names }: HostFactsRequest): Readonly<Record<string, readonly string[]>> {
  const addressesByIndex = new Map(records.of('name').map(({ text }) => [text.split(' ')[0], text.split(' ').slice(1)]));
  return Object.fromEntries(names.map((name, i) => [name, isIP(name) === 0 ? [...new Set(addressesByIndex.get(String(i)))] : [name]]));
}

/** Parses the fams-ops installations that facts.sh found anywhere on the host, with or without running services. */
function parseClusterInstallations(records: ParsedScriptOutput): readonly ClusterInstallDir[] {
  const owners = records.numbered('service-owner');
  const services = [...records.blocks('service-settings')].flatMap(([pid, settings]): readonly ClusterInstallDir[] => {
    const [, base, component] = /^(\/.*)\/conf\/([a-z-]+)-log4j\.properties$/.exec(decodePath(settings.toString('utf8'))) ?? [];
    const uid = owners.get(pid);
    if (base === undefined || component === undefined || uid === undefined) return [];
    return [{ base, service: { component, pid, uid: records.number(uid) } }];
  });
  const baseDirs = [...records.blocks('place').values()].map((dir): ClusterInstallDir => ({ base: dir.toString('utf8'), service: null }));
  return [...services, ...baseDirs];
}

/** Decodes the path of a file URL. Text that cannot be decoded is returned unchanged. */
function decodePath(url: string): string {
  try {
    return decodeURIComponent(url);
  } catch {
    return url;
  }
}

/** Parses what else uses a Kafka or Spark install directory: other clusters, and files or processes not managed by fams-ops. */
function parseSoftwareDirUsers(records: ParsedScriptOutput, { bundles }: HostFactsRequest): Readonly<Record<string, SoftwareDirUsage>> {
  const unmanagedFiles = records.blocks('strangers');
  const users = records.blocks('users');
  const tenants = records.of('tenant').map(({ text, block }) => {
    const [cluster = '', digest = '', same = ''] = (block?.toString('utf8') ?? '').split('\0');
    return { bundle: records.number(text), tenant: { cluster, digest, same: same === 'yes' } };
  });
  const all = bundles.map(({ dir }, i): readonly [string, SoftwareDirUsage] => [
    dir,
    {
      tenants: tenants.filter(({ bundle }) => bundle === i).map(({ tenant }) => tenant),
      strangers: split(unmanagedFiles.get(i), '\n'),
      users: split(users.get(i), '\0').map((user) => user.trim()),
    },
  ]);
  return Object.fromEntries(all.filter(([, found]) => found.tenants.length + found.strangers.length + found.users.length > 0));
}

const split = (block: Buffer | undefined, separator: string): readonly string[] =>
  (block?.toString('utf8') ?? '').split(separator).filter((entry) => entry !== '');
