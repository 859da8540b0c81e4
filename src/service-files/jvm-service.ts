// Renders the files that run a JVM as a service, and the fingerprint of those whose change requires a restart.
import { basename } from 'node:path/posix';
import { quoteShellArg } from '../errors/shell-quote.js';
import type { ComponentName } from '../model/cluster.js';
import type { SoftwareInstallPaths, DataDir, Instance, PlannedFile, ServiceDefinition } from '../model/component.js';
import { allowsCds, cdsLines, type CdsArchive } from './cds.js';
import { fillTemplate, readTemplate } from './formats/templates.js';
import { serviceJvmFlags, tmpDirFlag, withUserOptions } from './jvm.js';
import type { HostDirs } from './paths.js';
import { digestFileOf, fingerprintFiles } from './fingerprint.js';
import { javaHomeExpression } from './java-home.js';

export interface JvmService {
  readonly mainClass: string;
  readonly flags?: readonly string[];
  readonly arguments: readonly string[];
  /** Null if `preStart` sets the script's arguments to the heap and the user's options. */
  readonly heap: string | null;
  /** The component's own files; a change requires a restart. */
  readonly configFiles: readonly PlannedFile[];
  /**
   * A script that the start script sources before it starts the JVM; a change requires a restart. While it waits, `run/<component>.waits`
   * gives the reason, and the service counts as starting.
   */
  readonly preStart?: PlannedFile;
  readonly log4j: PlannedFile;
  /** Set for log4j 2, which has a different config format. */
  readonly log4j2?: true;
  readonly classPath: readonly string[];
  /** Needs Java 17 or later. If `heap` is null, the caller must check `allowsCds`. */
  readonly cds?: CdsArchive | undefined;
  /** The software archives that the service runs from; a change requires a restart. */
  readonly software: readonly SoftwareInstallPaths[];
  /** The data directories and the configuration file that names them; absent for a component without data. */
  readonly data?: { readonly records: readonly DataDir[]; readonly config: string };
  /** The members of the service's quorum, if it resolves their names only at startup. The supervisor then waits for DNS. */
  readonly peers?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  /** File names in the log directory, main log first. */
  readonly logs: readonly string[];
  readonly stopMs: number;
  /** Log directories for the offset sampler to read once a minute. */
  readonly sampledDirs?: readonly string[];
}

export function buildJvmService(
  instance: Instance,
  dirs: HostDirs,
  jvm: JvmService,
): { service: ServiceDefinition; files: readonly PlannedFile[] } {
  const { component } = instance;
  const start: PlannedFile = { path: `${dirs.bin}/${component}.run`, text: startScript(instance, dirs, jvm), mode: 0o755 };
  const digests = [...jvm.software, ...(instance.javaBundle === undefined ? [] : [instance.javaBundle])].map(digestFileOf);
  const preStart = jvm.preStart === undefined ? [] : [jvm.preStart];
  const watched = [...jvm.configFiles, jvm.log4j, ...preStart, start, ...digests];
  const paths = watched.map((file) => file.path);
  return {
    service: {
      component,
      base: dirs.base,
      run: start.path,
      watched: paths,
      fingerprint: fingerprintFiles(watched),
      logs: jvm.logs.map((name) => `${dirs.log}/${name}`),
      stopMs: jvm.stopMs,
    },
    files: [
      // The start script runs these scripts, so they are written first.
      script('service/java-home.sh', dirs),
      ...(jvm.cds === undefined ? [] : [script('service/cds.sh', dirs)]),
      ...jvm.configFiles,
      jvm.log4j,
      ...preStart,
      start,
      { path: `${dirs.bin}/${component}.watched`, text: paths.map((path) => `${path}\n`).join(''), mode: 0o644 },
      { path: `${dirs.bin}/${component}.needs`, text: requirementLines(jvm), mode: 0o644 },
      instance.host.connection === 'local'
        ? { path: `${dirs.bin}/no-boot`, text: NO_BOOT, mode: 0o644 }
        : systemdUnitFile(component, dirs, jvm.stopMs),
      ...SCRIPTS.map((path) => script(path, dirs)),
      ...samplerFiles(component, dirs, jvm.sampledDirs),
    ],
  };
}

/** The data directories and peer names that the supervisor waits for before each start; see templates/service/causes.sh. */
const requirementLines = ({ data, peers = [] }: JvmService): string =>
  [...(data?.records ?? []).map(({ path }) => `dir ${path}\n`), ...peers.map((peer) => `peer ${peer}\n`)].join('');

function script(path: string, { bin }: HostDirs): PlannedFile {
  return { path: `${bin}/${basename(path)}`, text: readTemplate(path), mode: 0o755 };
}

/** The offset sampler's script, then its list of log directories: the supervisor starts the sampler as soon as the list exists. */
function samplerFiles(component: ComponentName, dirs: HostDirs, sampledDirs?: readonly string[]): readonly PlannedFile[] {
  if (sampledDirs === undefined) return [];
  const text = sampledDirs.map((dir) => `${dir}\n`).join('');
  return [script('service/marks.sh', dirs), { path: `${dirs.bin}/${component}.marks`, text, mode: 0o644 }];
}

/** Listed and written in dependency order, so that an interrupted run never leaves a script without those that it needs. */
const SCRIPTS = [
  'service/process.sh',
  'scripts/boot-ways.sh',
  'service/boot.sh',
  'service/restart.sh',
  'service/causes.sh',
  'service/supervise.sh',
  'service/service.sh',
];

/** Content of the marker file that disables start at boot. Local clusters get it, as they must not modify the user's crontab. */
const NO_BOOT = 'While this file exists, the services are not enabled at boot.\n';

/** Path of the config copy that each start saves, because the original may be rewritten while the process runs. */
export const runningConfigCopyPath = ({ run }: HostDirs, component: ComponentName): string => `${run}/${component}.started`;

/** Name of the config copy in each data directory, which survives when everything but the data is removed. */
export const RUNNING_CONFIG_COPY_FILE = 'fams-ops.started';

/** Start script lines that refuse a data directory without its identity file; empty for a component without data. */
function identityCheckLines({ component }: Instance, { data }: JvmService): string {
  const [first] = data?.records ?? [];
  if (data === undefined || first === undefined) return '';
  const { cluster, id } = first.record;
  return fillTemplate(readTemplate('service/records.run'), { component, cluster, id: String(id), dirs: quotedPaths(data.records) });
}

const saveConfigLines = ({ component }: Instance, dirs: HostDirs, { data }: JvmService): string =>
  data === undefined
    ? ''
    : fillTemplate(readTemplate('service/started.run'), {
        dirs: quotedPaths(data.records),
        config: quoteShellArg(data.config),
        started: quoteShellArg(runningConfigCopyPath(dirs, component)),
        copy: RUNNING_CONFIG_COPY_FILE,
      });

const quotedPaths = (dirs: readonly DataDir[]): string => dirs.map(({ path }) => quoteShellArg(path)).join(' ');

function startScript(instance: Instance, dirs: HostDirs, jvm: JvmService): string {
  const { component, java } = instance;
  const { heap, flags = [] } = jvm;
  const options = [
    ...(heap === null
      ? flags
      : withUserOptions([...serviceJvmFlags(java, heap, component), tmpDirFlag(dirs), ...flags], instance.settings)),
    `-D${jvm.log4j2 === true ? 'log4j2.configurationFile' : 'log4j.configuration'}=${fileUrl(jvm.log4j.path)}`,
  ];
  const program = ['-cp', jvm.classPath.join(':'), jvm.mainClass, ...jvm.arguments];
  const cds = heap === null || allowsCds(heap, instance.settings.jvmOptions ?? []) ? jvm.cds : undefined;
  const words = [...options.map(quoteShellArg), ...(heap === null || cds !== undefined ? ['"$@"'] : []), ...program.map(quoteShellArg)];
  const environment = Object.entries(jvm.environment ?? {}).map(([name, value]) => `\nexport ${name}=${quoteShellArg(value)}`);
  return fillTemplate(readTemplate('service/jvm.run'), {
    component,
    environment: environment.join(''),
    records: identityCheckLines(instance, jvm),
    logDir: quoteShellArg(dirs.log),
    before: jvm.preStart === undefined ? '' : `. ${quoteShellArg(jvm.preStart.path)}\n`,
    started: saveConfigLines(instance, dirs, jvm),
    cds: cds === undefined ? '' : cdsLines(component, dirs, cds),
    javaHome: javaHomeExpression(java, dirs),
    arguments: words.join(' \\\n  '),
  });
}

/** log4j expects a URL. */
export const fileUrl = (path: string): string => `file:${path.split('/').map(encodeURIComponent).join('/')}`;

/** The unit file is written to every host, but used only where systemd lingering is enabled for the user. */
export function systemdUnitFile(component: ComponentName, { base, bin }: HostDirs, stopMs: number): PlannedFile {
  const cluster = basename(base);
  const text = fillTemplate(readTemplate('service/unit.service'), {
    component,
    cluster,
    supervisor: unitArg(`${bin}/supervise.sh`),
    base: unitArg(base),
    stopSeconds: String(Math.ceil(stopMs / 1000)),
  });
  return { path: `${bin}/fams-ops-${cluster}-${component}.service`, text, mode: 0o644 };
}

/** Quotes a command argument for a unit file, where quotes, backslashes, `%` and `$` are special. */
export const unitArg = (arg: string): string =>
  `"${arg.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('%', '%%').replaceAll('$', '$$$$')}"`;
