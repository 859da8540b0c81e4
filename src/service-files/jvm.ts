// JVM flags by major version of Java. ZooKeeper 3.4 and Kafka 0.8 themselves run on all versions.
import type { ComponentSettings } from '../model/cluster.js';
import type { JavaFacts } from '../model/facts.js';
import type { HostDirs } from './paths.js';
import type { Instance } from '../model/component.js';
import type { JavaTrial } from '../model/java.js';

/** Versions with unified logging (`-Xlog`) reject most of the old GC logging flags, and vice versa. */
const UNIFIED_LOGGING_SINCE = 9;
/** From this version on, Java warns on stderr when snappy or lz4 load native code. A future version will reject it. */
const NATIVE_WARNING_SINCE = 24;
/** ExitOnOutOfMemoryError was added in 8u92. */
const EXIT_ON_OOM_UPDATE = 92;

/** @param name the service name; the GC log is `<name>-gc.log` in the working directory */
export function serviceJvmFlags(java: JavaFacts, heap: string, name: string): readonly string[] {
  return [
    `-Xms${heap}`,
    `-Xmx${heap}`,
    // Set explicitly: a host with one core or less than 2 GB would default to the serial collector and its long pauses.
    '-XX:+UseG1GC',
    '-XX:MaxGCPauseMillis=20',
    ...exitOnOutOfMemory(java),
    ...gcLog(java.major, `${name}-gc.log`),
    ...commonFlags(java),
  ];
}

/** Uses only the C1 compiler. For a mostly idle process, this saves a third of the CPU time at startup. */
export const JIT_C1_ONLY_FLAG = '-XX:TieredStopAtLevel=1';

/** By default, Java starts a process through its jspawnhelper. After an update of Java, that is gone or rejects the running JVM. */
export const FORK_FLAG = '-Djdk.lang.Process.launchMechanism=FORK';

/** For the driver of a submitted application. Leaves the choice of garbage collector to the application. */
export function sparkDriverJvmFlags(java: JavaFacts, heap: string): readonly string[] {
  return [`-Xmx${heap}`, ...exitOnOutOfMemory(java), ...commonFlags(java)];
}

export const consoleToolJvmFlags = (java: JavaFacts): readonly string[] => ['-XX:+UseSerialGC', ...commonFlags(java)];

/** Sets the directory in which snappy and other libraries unpack their native code. */
export const tmpDirFlag = ({ tmp }: HostDirs): string => `-Djava.io.tmpdir=${tmp}`;

/** A JVM that is out of memory keeps running with dead threads, whereas an exit gets noticed. */
const exitOnOutOfMemory = ({ major, version }: JavaFacts): readonly string[] =>
  major > 8 || java8Update(version) >= EXIT_ON_OOM_UPDATE ? ['-XX:+ExitOnOutOfMemoryError'] : [];

const commonFlags = ({ major }: JavaFacts): readonly string[] => [
  '-Djava.awt.headless=true',
  // Makes IPv4 listeners show up as IPv4, and makes names resolve to addresses that the other nodes can reach.
  '-Djava.net.preferIPv4Stack=true',
  ...(major >= NATIVE_WARNING_SINCE ? ['--enable-native-access=ALL-UNNAMED'] : []),
];

const gcLog = (major: number, file: string): readonly string[] =>
  major >= UNIFIED_LOGGING_SINCE
    ? [`-Xlog:gc*:file=${file}:time:filecount=5,filesize=10M`]
    : [
        `-Xloggc:${file}`,
        '-XX:+PrintGCDetails',
        '-XX:+PrintGCDateStamps',
        '-XX:+UseGCLogFileRotation',
        '-XX:NumberOfGCLogFiles=5',
        '-XX:GCLogFileSize=10M',
      ];

/** `1.8.0_412` is update 412; 0 if the version has no update number. */
const java8Update = (version: string): number => Number(/^1\.8\.0_(\d+)/.exec(version)?.[1] ?? 0);

const selectsCollector = (flag: string): boolean =>
  /^-XX:\+Use(?:G1|Z|Shenandoah|Parallel|ParallelOld|Serial|ConcMarkSweep|Epsilon)GC$/.test(flag);

/** The JVM uses the last value of an option, but refuses to start with two garbage collectors. */
export function withUserOptions(flags: readonly string[], { jvmOptions = [] }: ComponentSettings): readonly string[] {
  return [...flags.filter((flag) => !selectsCollector(flag) || !jvmOptions.some(selectsCollector)), ...jvmOptions];
}

/** Starts `java` with the options of the instance's service. */
export const jvmOptionsTrialOf = ({ component, settings }: Instance, java: JavaFacts): JavaTrial => ({
  home: java.home,
  options: withUserOptions(serviceJvmFlags(java, settings.heap, component), settings),
});

const UNITS: Readonly<Record<string, number>> = { k: 1, m: 1024, g: 1024 * 1024 };

/** Converts a size such as `512m` to KiB. A size without a unit is in bytes. */
export function heapSizeToKb(heap: string): number {
  const [, digits, unit] = /^(\d+)([kmg]?)$/i.exec(heap) ?? [];
  if (digits === undefined) throw new Error(`invalid heap size: ${heap}`);
  return unit ? Number(digits) * (UNITS[unit.toLowerCase()] ?? 1) : Math.ceil(Number(digits) / 1024);
}

export const MIN_HEAP_KB = 32 * 1024;

export const isHeapSize = (text: string): boolean => /^[1-9]\d{0,8}[kKmMgG]$/.test(text);
