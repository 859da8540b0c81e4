import { basename } from 'node:path/posix';
import { formatList } from '../../util/text.js';
import { baseDirOf } from '../../service-files/paths.js';
import { loadRemoteScript, requireScriptSuccess } from '../../hosts/session/scripts.js';
import type { ReadResult } from '../../model/observed.js';
import type { Host } from '../../model/cluster.js';
import type { Instance } from '../../model/component.js';
import type { HostFacts } from '../../model/facts.js';
import type { LiveCluster } from '../../model/live.js';
import type { ResolvedCluster } from '../../model/resolved.js';
import type { HostSession } from '../../model/session.js';
import { instancesPlacedOnHost } from '../../verify/preflight/hosts.js';
import { buildHostFactsRequest, optionalFiles } from '../../plan/resolve/resolve.js';
import type { DiagArchiveBuilder } from './collection.js';
import { diagnosticQueries, type DiagnosticQuery } from '../../kafka/live.js';
import { deploymentRecordPath } from '../../plan/deployment-record.js';
import { appliedInventoriesPath } from '../../plan/applied-inventories.js';
import { isApplication } from '../../model/queries/applications.js';

const LOG_LINES = 2000;
const HOST_TIMEOUT_MS = 60_000;
const THREAD_DUMP_TIMEOUT_S = 8;
const MAX_OUTPUT = 96 << 20;

export interface HostDiagContext {
  readonly host: Host;
  readonly session: HostSession;
  readonly facts: ReadResult<HostFacts>;
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
  readonly threads: boolean;
}

/** Never rejects. */
export async function collectHostDiagnostics(archive: DiagArchiveBuilder, context: HostDiagContext): Promise<void> {
  const { host, facts } = context;
  if (facts.ok) addFacts(archive, context, facts.value);
  else archive.addMissing(host.name, 'facts', facts.reason);
  const instances = instancesPlacedOnHost(context.resolved, host.name).map(({ instance }) => instance);
  const running = instances.filter(({ component }) => !facts.ok || facts.value.services[component]?.state === 'running');
  await Promise.all([
    // Collect the logs first: thread dumps are written to the logs and would displace the recent lines.
    archive
      .attempt(host.name, 'logs and system information', () => addLogsAndSystem(archive, context))
      .then(() => addThreadDumps(archive, context, running)),
    ...instances.map((instance) => collectServiceResponses(archive, hostFolder(context), instance, context)),
  ]);
}

const hostFolder = ({ host }: HostDiagContext): string => `hosts/${host.name}`;

/** Adds facts.json, with file contents split out into separate archive entries. */
function addFacts(archive: DiagArchiveBuilder, context: HostDiagContext, facts: HostFacts): void {
  const files = Object.entries(facts.files);
  const withoutText = files.map(([path, file]) => [path, file.kind === 'file' ? { ...file, text: undefined } : file]);
  archive.addJson(`${hostFolder(context)}/facts.json`, { ...facts, files: Object.fromEntries(withoutText) as unknown });
  const base = `${baseDirOf(context.resolved.cluster, context.host)}/`;
  for (const [path, file] of files) {
    const name = path.startsWith(base) ? path.slice(base.length) : `elsewhere${path}`;
    if (file.kind === 'file' && file.text !== null) archive.addText(`${hostFolder(context)}/${name}`, file.text);
    else if (file.kind !== 'absent')
      archive.addMissing(context.host.name, path, file.kind === 'file' ? 'the file is too large' : `it is ${file.what}`);
  }
  // Report only the files expected on this host: the facts also cover streaming components that may never have been launched.
  const optional = [
    ...instancesPlacedOnHost(context.resolved, context.host.name).flatMap(({ layout }) => optionalFiles(layout)),
    appliedInventoriesPath(context.resolved.cluster, context.host),
    deploymentRecordPath(context.resolved.cluster, context.host),
  ];
  const isApplicationRecord = (path: string): boolean => path.startsWith(`${base}run/`) && isApplication(basename(path));
  const absent = buildHostFactsRequest(context.resolved, context.host).files.filter(
    (path) => facts.files[path]?.kind === 'absent' && !optional.includes(path) && !isApplicationRecord(path),
  );
  if (absent.length > 0) archive.addMissing(context.host.name, 'files', `not found: ${formatList(absent)}`);
}

async function addLogsAndSystem(archive: DiagArchiveBuilder, context: HostDiagContext): Promise<void> {
  const { host, session, resolved, live } = context;
  const components = instancesPlacedOnHost(resolved, host.name).map(({ instance }) => instance.component);
  const args = [baseDirOf(resolved.cluster, host), String(LOG_LINES), ...components];
  const limits = { deadlineMs: HOST_TIMEOUT_MS, signal: live.signal, maxOutput: MAX_OUTPUT };
  const outcome = await session.run(loadRemoteScript('diag-host'), args, limits);
  // Keep any output received before a timeout or a lost connection.
  const { blocks, missing, complete } = parseHostDiagOutput(outcome.stdout);
  for (const [name, text] of blocks) archive.addText(`${hostFolder(context)}/${name}`, text);
  for (const { name, reason } of missing) archive.addMissing(host.name, name, reason);
  requireScriptSuccess(session, outcome, 'collect logs');
  if (!complete) archive.addMissing(host.name, 'logs and system information', 'the output was truncated');
}

async function addThreadDumps(archive: DiagArchiveBuilder, context: HostDiagContext, instances: readonly Instance[]): Promise<void> {
  if (!context.threads) return;
  const { host, session, resolved, live } = context;
  for (const { component } of instances)
    await archive.attempt(host.name, `thread dump of ${component}`, async () => {
      const args = [baseDirOf(resolved.cluster, host), component, String(THREAD_DUMP_TIMEOUT_S)];
      const limits = { deadlineMs: HOST_TIMEOUT_MS, signal: live.signal, maxOutput: MAX_OUTPUT };
      const outcome = await session.run(loadRemoteScript('diag-threads'), args, limits);
      if (outcome.stdout !== '') archive.addText(`${hostFolder(context)}/process/${component}.threads`, outcome.stdout);
      if (outcome.kind === 'exit' && outcome.code !== 0) throw new Error(outcome.stderr.trim());
      requireScriptSuccess(session, outcome, `take a thread dump of ${component}`);
    });
}

export interface HostDiagOutput {
  readonly blocks: ReadonlyMap<string, string>;
  readonly missing: readonly { readonly name: string; readonly reason: string }[];
  /** False if the output was truncated. */
  readonly complete: boolean;
}

export function parseHostDiagOutput(output: string): HostDiagOutput {
  const blocks = new Map<string, string>();
  const missing: { name: string; reason: string }[] = [];
  let current: { readonly name: string; readonly lines: string[] } | null = null;
  let complete = false;
  for (const line of output.split('\n')) {
    if (current !== null) {
      if (line !== '.') {
        current.lines.push(line);
        continue;
      }
      blocks.set(current.name, Buffer.from(current.lines.join(''), 'base64').toString('utf8'));
      current = null;
    } else if (line.startsWith(':')) current = { name: line.slice(1), lines: [] };
    else if (line.startsWith('missing ')) {
      const [, name = '', reason = ''] = /^missing (\S+) (.*)$/.exec(line) ?? [];
      missing.push({ name, reason });
    } else if (line === 'end') complete = true;
  }
  return { blocks, missing, complete };
}

interface QueryContext {
  readonly resolved: ResolvedCluster;
  readonly live: LiveCluster;
}

/** Never rejects. */
async function collectServiceResponses(
  archive: DiagArchiveBuilder,
  folder: string,
  instance: Instance,
  { resolved, live }: QueryContext,
): Promise<void> {
  const [first, ...others] = diagnosticQueries(instance, resolved, live);
  if (first === undefined) return;
  const host = instance.host.name;
  const add = async ({ file, run }: DiagnosticQuery): Promise<void> => {
    const response = await run();
    if (typeof response === 'string') archive.addText(`${folder}/${file}`, response);
    else archive.addJson(`${folder}/${file}`, response);
  };
  await archive.attempt(host, first.label, async () => {
    await add(first);
    await Promise.all(others.map((query) => archive.attempt(host, query.label, () => add(query))));
  });
}
