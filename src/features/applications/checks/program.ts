// host.program: can the host of a command or a jar execute it?
import { errorReasonOf } from '../../../errors/app-error.js';
import type { Finding } from '../../../model/check.js';
import { brokenShellRemedy, check, crit, defineClusterDataSource, facts, ok, unknown } from '../../../model/checks/check.js';
import type { Cluster } from '../../../model/cluster.js';
import type { HostFacts } from '../../../model/facts.js';
import type { LiveCluster } from '../../../model/live.js';
import { isApplication } from '../../../model/queries/applications.js';
import type { PlacedInstance } from '../../../model/resolved.js';
import { runsOn, type Executable } from '../live/software/executable.js';
import type { CommandNeeds, HostPrograms } from '../live/software/program-needs.js';
import { findApplication, isPython, PROGRAM_PATH } from '../model/settings.js';

type CommandEvidence = CommandNeeds & HostPrograms & { readonly searchPath: string };
type Evidence = CommandEvidence | { readonly java: number } | { readonly unread: string; readonly fix: string };

export const programSource = defineClusterDataSource<readonly (readonly [PlacedInstance, Evidence | null])[]>({
  id: 'programs',
  what: 'the programs that the applications need',
  fix: 'Check that the hosts respond, then try again.',
  deadlineMs: 120_000,
  read: ({ resolved: { cluster, placed }, live, reachable }) =>
    Promise.all(
      placed
        .filter(({ instance }) => isApplication(instance.component) && reachable.includes(instance.host.name))
        .map(async (one) => [one, await readProgramEvidence(one, cluster, live)] as const),
    ),
});

export async function readProgramEvidence({ instance }: PlacedInstance, cluster: Cluster, live: LiveCluster): Promise<Evidence | null> {
  const application = findApplication(cluster, instance.component);
  if (application === undefined || isPython(application.program)) return null;
  const { program, env } = application;
  const { commandNeedsOf, probePrograms, requiredJavaOf } = await import('../live/software/program-needs.js');
  if (program.kind !== 'command') {
    // Hosts can be checked before the jar is built. Packing it reports what is wrong with it.
    const java = await requiredJavaOf(program).catch(() => null);
    return java === null ? null : { java };
  }
  const searchPath = env['PATH'] ?? `${PROGRAM_PATH}:${instance.java.home}/bin`;
  let fix = `Check ${program.main.path} on this machine.`;
  try {
    const needs = commandNeedsOf(program, cluster, searchPath);
    fix = brokenShellRemedy(instance.host.name);
    // The Java of java.bundle may not be installed yet.
    const names = needs.programs.filter((name) => name !== 'java' || 'PATH' in env);
    return { ...needs, ...(await probePrograms(live, instance.host.name, searchPath, names)), searchPath };
  } catch (error) {
    return { unread: errorReasonOf(error), fix };
  }
}

export const hostProgram = check({
  id: 'host.program',
  title: 'The hosts can execute the commands and jars of the applications',
  phase: 'before',
  needs: { facts, programs: programSource },
  explain:
    "fams-ops installs no runtime for type: command. The first word of the command must be a file of the application's code, or a " +
    'program in its PATH on the host. A script needs the interpreter of its first line. A binary or a compiled Node addon must be built ' +
    "for Linux and the host's architecture. Neither can run from a home directory that is mounted noexec. The main class of a jar " +
    "must not be compiled for a newer Java than the host's.",
  judge: ({ facts, programs }) =>
    programs.flatMap(([placed, evidence]) => {
      const host = facts.get(placed.instance.host.name);
      if (host === undefined || evidence === null) return [];
      // The version is then only assumed. host.java reports a missing Java, and launch has the archive of java.bundle.
      const isJavaUnknown = host.java === null && (placed.instance.javaBundle?.bundle.version ?? '') === '';
      return 'java' in evidence && isJavaUnknown ? [] : [judgeProgram(placed, evidence, host)];
    }),
});

export function judgeProgram({ instance, layout }: PlacedInstance, evidence: Evidence, { host, system, dirs }: HostFacts): Finding {
  const subject = `${host}/${instance.component}`;
  if ('unread' in evidence) return unknown(subject, evidence.unread, evidence.fix);
  if ('java' in evidence) {
    const { major } = instance.java;
    const message = `the jar is compiled for Java ${evidence.java}, and would run on Java ${major}`;
    const fix = `Compile it with --release ${major}, or set java.home or java.bundle to Java ${evidence.java} or later.`;
    return evidence.java <= major ? ok(subject, evidence.java, message) : crit(subject, evidence.java, message, fix);
  }
  const { word, executable, addons, noexecMounts } = evidence;
  const machine = system.split(' ').at(-1) ?? '';
  const files = executable === null ? addons : [[word, executable] as const, ...addons];
  const mount = dirs[layout.service.base]?.disk?.mount ?? '';
  const problem = files.map(([path, file]) => fileProblemOf(path, file, machine)).find((one) => one !== null) ?? lackOf(evidence, host);
  if (problem !== null) return crit(subject, word, ...problem);
  if (files[0] === undefined || !noexecMounts.includes(mount)) return ok(subject, word, `${word} can be executed`);
  const fix = `Remount ${mount} on ${host} without noexec, or set paths.home to a directory on another file system.`;
  return crit(subject, word, `${mount} is mounted noexec, so ${files[0][0]} cannot be executed`, fix);
}

type Problem = readonly [message: string, fix: string];

function fileProblemOf(path: string, file: Executable, machine: string): Problem | null {
  const rebuild = path.endsWith('.node')
    ? `Install node_modules on Linux on ${machine}, for example in a container or in CI.`
    : `Build it for Linux on ${machine}. With Go, set GOOS=linux and GOARCH.`;
  switch (file.kind) {
    case 'runnable':
      return runsOn(file.machine, machine) ? null : [`${path} is built for ${file.machine ?? ''}, but the host has ${machine}`, rebuild];
    case 'foreign':
      return [`${path} is built for ${file.system}`, rebuild];
    case 'crlf':
      return [`${path} has Windows line endings, so its interpreter would not be found`, 'Save it with LF line endings.'];
    case 'data':
      return [
        `${path} is neither a binary nor a script that starts with #!`,
        `Name its interpreter first, as in command: [INTERPRETER, ${path}].`,
      ];
  }
}

function lackOf({ word, executable, missing: [name], searchPath }: CommandEvidence, host: string): Problem | null {
  if (name === undefined) return null;
  if (executable?.kind === 'runnable' && executable.machine !== null)
    return [
      `${word} is linked against another C library: the host lacks ${name}`,
      'Build it on a system like the host, or link it statically.',
    ];
  if (/^[^/]+\//.test(name)) return [`${name} is not a file of the application's code`, 'Build it first, or correct "command".'];
  const what = executable === null ? name : `${name}, the interpreter of ${word},`;
  return name.startsWith('/')
    ? [`${what} is not installed`, `Install it on ${host}, or correct its path.`]
    : [
        `${what} is not installed in ${searchPath}`,
        `Install it on ${host}. If it is in another directory, set PATH in the application's "env".`,
      ];
}
