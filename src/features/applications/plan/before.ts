// The command of `before`, which runs once for each new version, on one host, before any instance stops.
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type { PlannedFile } from '../../../model/component.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { fillTemplate, readTemplate } from '../../../service-files/formats/templates.js';
import { javaHomeExpression } from '../../../service-files/java-home.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { applicationPathsOf } from '../model/paths.js';
import { isPython, PROGRAM_PATH, type Program } from '../model/settings.js';
import { textOnHost } from '../model/state.js';
import { plannedVersionOf, runningVersionOf, type DeployedApplication } from './deployed.js';
import { programScriptPathOf, type ApplicationOnHost } from './launcher-files.js';

export const BEFORE_LIMIT_MS = 3_600_000;

/** The wheels fit only that interpreter, and many hosts have no `python`. */
const withOwnPython = ([first = '', ...rest]: readonly string[], program: Program): readonly string[] => [
  isPython(program) && /^python3?$/.test(first) ? program.python : first,
  ...rest,
];

/** No service watches it, so a change of `before` alone restarts nothing. @param variables those that fams-ops sets for the program */
export function beforeFilesOf(subject: ApplicationOnHost, variables: Readonly<Record<string, string>>): readonly PlannedFile[] {
  const { application, instance, resolved } = subject;
  if (application.before === undefined) return [];
  const dirs = hostDirsOf(resolved.cluster, instance.host);
  const { run, conf, bundles, work, scratch, beforeScript } = applicationPathsOf(application.name, resolved.cluster, instance.host);
  const stage = `${scratch}.before`;
  const expand = (text: string): string => text.replaceAll(/\$\{(FAMS_OPS_\w+)\}/g, (all, name: string) => variables[name] ?? all);
  const exported = {
    ...variables,
    ...Object.fromEntries(Object.entries(application.env).map(([name, value]) => [name, expand(value)])),
    ...(isPython(application.program) && { PYTHONPATH: [`${stage}/code`, `${stage}/code/src`, `${stage}/wheels`].join(':') }),
  };
  const paths = { run, conf, bundles, work, stage, bin: dirs.bin, programScript: programScriptPathOf(subject) };
  const text = fillTemplate(readTemplate('applications/before-command.run'), {
    ...Object.fromEntries(Object.entries(paths).map(([key, path]) => [key, quoteShellArg(path)])),
    writtenFiles: readTemplate('scripts/written-files.sh'),
    javaHome: javaHomeExpression(instance.java, dirs),
    searchPath: PROGRAM_PATH,
    exports: Object.entries(exported)
      .map(([name, value]) => `export ${name}=${quoteShellArg(value)}`)
      .join('\n  '),
    command: withOwnPython(application.before, application.program).map(expand).map(quoteShellArg).join(' '),
    limitSeconds: String(BEFORE_LIMIT_MS / 1000),
  });
  return [{ path: beforeScript, text, mode: 0o750 }];
}

/**
 * A version is new unless an instance runs it, or `before` has succeeded for it since the last other one.
 * @param all the instances of one application
 * @param chosen those that this run deploys
 */
export function planBefore(all: readonly DeployedApplication[], [first]: readonly DeployedApplication[]): readonly Action[] {
  const digest = first && plannedVersionOf(first);
  if (first?.application.before === undefined || digest === undefined) return [];
  if (all.some((one) => runningVersionOf(one) === digest || textOnHost(one.host, one.paths.beforeDone)?.trim() === digest)) return [];
  const { host, component } = first.placed.instance;
  const summary = `run "before" for the new version of ${first.application.name}`;
  return [{ ...actionHead(host.name, component, 'application-before'), summary, digest }];
}
