// Decides whether a running service has the planned files. Its supervisor hashes them byte by byte, but a new comment, another name for
// the same Java or class data sharing must not cause a restart. Before such a change, the host therefore gets a record of what the
// service's fingerprint is equivalent to. The record is a fact about two hashes, not about a process, so it stays true whenever a run is
// interrupted and whatever has restarted since.
import type { PlacedInstance } from '../model/resolved.js';
import { withoutCds } from './cds.js';
import { withoutJavaHome } from './java-home.js';
import type { Layout, PlannedFile, ServiceDefinition } from '../model/component.js';
import type { HostFacts } from '../model/facts.js';
import { withoutComments } from './formats/comments.js';
import { sha256 } from '../util/sha256.js';
import { scriptedJavaOf } from '../model/queries/scripted-java.js';

type WatchedFile = Pick<PlannedFile, 'path' | 'text'>;
type Service = Pick<PlacedInstance, 'instance' | 'layout'>;

const hashes = new Map<string, string>();

/** Cached, because most files are identical on all hosts. */
function hashOf(text: string): string {
  const hash = hashes.get(text) ?? sha256(text);
  hashes.set(text, hash);
  return hash;
}

/** Hashes the files like `sha256sum FILE... | sha256sum`, which the supervisor runs on the host at each start. */
export const fingerprintFiles = (files: readonly WatchedFile[]): string =>
  sha256(files.map(({ path, text }) => `${hashOf(text)}  ${path}\n`).join(''));

const fingerprintWithoutComments = (files: readonly WatchedFile[]): string =>
  fingerprintFiles(files.map(({ path, text }) => ({ path, text: withoutComments(path, text) })));

export const fingerprintRecordPath = ({ base, component }: ServiceDefinition): string => `${base}/run/${component}.equivalent`;

/** The logging of Kafka 4's shutdown, and of the replica fetchers of Kafka 0.8. */
const DEFERRED_LOGGING = /^(?:shutdownHook=disable|log4j\.[\w.]*\.(?:fetcher|ReplicaFetcherThread|SimpleConsumer)\b.*)$\n?/gm;

/** Removes what can wait for the service's next start: class data sharing, and some logging. */
const withoutDeferredLines = (text: string): string => withoutCds(text).replace(DEFERRED_LOGGING, '');

/** Whether the planned file can replace the deployed one without a restart of the service. */
export function isEquivalentChange({ path, text }: WatchedFile, service: Service, host: HostFacts): boolean {
  const deployed = textOf(path, host);
  if (deployed === null || deployed === text) return false;
  const planned = withoutDeferredLines(withoutComments(path, text));
  const current = withoutDeferredLines(withoutComments(path, deployed));
  if (current === planned) return true;
  return /\.(?:run|before)$/.test(path) && withoutJavaHome(current) === withoutJavaHome(planned) && keepsItsJava(service, host);
}

/**
 * Whether the planned start script names the Java that the service has. If an update has removed that Java, its successor counts too,
 * unless the inventory selects it: the restart is then the operator's decision, as after an update in place.
 */
function keepsItsJava({ instance, layout }: Service, host: HostFacts): boolean {
  const { home, link } = instance.java;
  const service = host.services[instance.component];
  const scripted = scriptedJavaOf(host.files[layout.service.run])?.home;
  if (scripted === (link ?? home) || service?.runtime?.home === home) return true;
  return service?.removedJava !== undefined && instance.host.java.home === null && instance.javaBundle === undefined;
}

/** Whether the service was started with the planned files, or equivalent ones. False if that cannot be told. */
export function runsPlannedFiles(service: Service, host: HostFacts): boolean {
  const { layout } = service;
  const running = host.services[layout.service.component]?.fingerprint ?? null;
  if (running === layout.service.fingerprint) return true;
  const record = recordFromFiles(service, host) ?? textOf(fingerprintRecordPath(layout.service), host);
  return running !== null && record === formatRecord(running, plannedFiles(layout));
}

/** The record to write before the service's files; null without an equivalent change, or if the service does not run the deployed files. */
export function fingerprintRecordOf(service: Service, host: HostFacts): PlannedFile | null {
  const hasEquivalentChange = plannedFiles(service.layout).some((file) => isEquivalentChange(file, service, host));
  const text = hasEquivalentChange ? recordFromFiles(service, host) : null;
  return text === null ? null : { path: fingerprintRecordPath(service.layout.service), text, mode: 0o644 };
}

const formatRecord = (fingerprint: string, files: readonly WatchedFile[]): string =>
  `${fingerprint} ${fingerprintWithoutComments(files)}\n`;

/** Null unless the fingerprint or an earlier record proves that the service runs the files that are on the host now. */
function recordFromFiles(service: Service, host: HostFacts): string | null {
  const { layout } = service;
  const running = host.services[layout.service.component]?.fingerprint ?? null;
  if (running === null) return null;
  // The facts lack the digest files. If one differs from the plan, the fingerprint does not match.
  const asDeployed = ({ path, text }: WatchedFile): WatchedFile => ({ path, text: textOf(path, host) ?? text });
  const deployed = plannedFiles(layout).map(asDeployed);
  const isRecorded = (): boolean => textOf(fingerprintRecordPath(layout.service), host) === formatRecord(running, deployed);
  if (fingerprintFiles(deployed) !== running && !isRecorded()) return null;
  const equivalent = plannedFiles(layout).map((file) => (isEquivalentChange(file, service, host) ? file : asDeployed(file)));
  return formatRecord(running, equivalent);
}

function plannedFiles({ service, files, bundles }: Layout): readonly WatchedFile[] {
  const all = [...files, ...bundles.map(digestFileOf)];
  return service.watched.flatMap((watched) => all.find(({ path }) => path === watched) ?? []);
}

export const digestFileOf = ({ digestFile, bundle }: Layout['bundles'][number]): WatchedFile => ({
  path: digestFile,
  text: `${bundle.digest}\n`,
});

function textOf(path: string, { files }: HostFacts): string | null {
  const file = files[path];
  return file?.kind === 'file' ? file.text : null;
}
