// Decides whether a running service has the planned files. Its supervisor hashes them byte by byte, but comments must not cause a restart.
// Before comments are rewritten, the host therefore gets a record of what the service's fingerprint is without them. The record is a fact
// about two hashes, not about a process, so it stays true whenever a run is interrupted and whatever has restarted since.
import type { Layout, PlannedFile, ServiceDefinition } from '../model/component.js';
import type { HostFacts } from '../model/facts.js';
import { withoutComments } from './formats/comments.js';
import { sha256 } from '../util/sha256.js';

type WatchedFile = Pick<PlannedFile, 'path' | 'text'>;
type ServiceFiles = Pick<Layout, 'service' | 'files' | 'bundles'>;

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

export const differsOnlyInComments = ({ path, text }: WatchedFile, deployed: string | null): boolean =>
  deployed !== null && deployed !== text && withoutComments(path, deployed) === withoutComments(path, text);

/** Whether the service was started with the planned files, apart from comments. False if that cannot be told. */
export function runsPlannedFiles(layout: ServiceFiles, host: HostFacts): boolean {
  const running = host.services[layout.service.component]?.fingerprint ?? null;
  if (running === layout.service.fingerprint) return true;
  const record = recordFromFiles(layout, host) ?? textOf(fingerprintRecordPath(layout.service), host);
  return running !== null && record === formatRecord(running, plannedFiles(layout));
}

/** The record to write before the service's files; null if no comment changes, or the files are no longer those that it started with. */
export function fingerprintRecordOf(layout: ServiceFiles, host: HostFacts): PlannedFile | null {
  const isReworded = plannedFiles(layout).some((file) => differsOnlyInComments(file, textOf(file.path, host)));
  const text = isReworded ? recordFromFiles(layout, host) : null;
  return text === null ? null : { path: fingerprintRecordPath(layout.service), text, mode: 0o644 };
}

const formatRecord = (fingerprint: string, files: readonly WatchedFile[]): string =>
  `${fingerprint} ${fingerprintWithoutComments(files)}\n`;

/** Null unless the fingerprint proves that the service was started with the files that are on the host now. */
function recordFromFiles(layout: ServiceFiles, host: HostFacts): string | null {
  // The facts lack the digest files. If one differs from the plan, the fingerprint does not match.
  const deployed = plannedFiles(layout).map(({ path, text }) => ({ path, text: textOf(path, host) ?? text }));
  const fingerprint = fingerprintFiles(deployed);
  return fingerprint === host.services[layout.service.component]?.fingerprint ? formatRecord(fingerprint, deployed) : null;
}

function plannedFiles({ service, files, bundles }: ServiceFiles): readonly WatchedFile[] {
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
