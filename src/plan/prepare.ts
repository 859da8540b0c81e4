import { createTwoFilesPatch } from 'diff/lib/patch/create.js';
import { KAFKA_COMPONENT, placedInstancesOf } from '../model/queries/instances.js';
import type { Action, ActionOfKind } from '../model/plan/action.js';
import type { DataDir, PlannedFile, SoftwareInstallPaths } from '../model/component.js';
import type { PlannedSecret, CaKeyFile } from '../model/membership.js';
import type { FileFacts, HostFacts } from '../model/facts.js';
import type { PlacedInstance } from '../model/resolved.js';
import type { ClusterPki, CertificateAuthority } from '../model/pki.js';
import { clusterWithSameBuild } from './refusals/software.js';
import { fingerprintRecordOf } from '../service-files/fingerprint.js';
import { hasCurrentCertificate, runningAdvertisedHost, type GenerationPlanner } from '../kafka/index.js';
import { FEATURES } from '../registry/plan.js';
import { javaTrialsOf, unusedJavaRemovals } from './java-bundle.js';

/** Plans a host's directories, software and files. A data directory gets its identity file before anything else is written to it. */
export function planHostSetup(
  placed: readonly PlacedInstance[],
  facts: HostFacts,
  trust: ClusterPki | null = null,
  planner?: GenerationPlanner,
): readonly Action[] {
  const seen = new Set<string>();
  const [broker] = placedInstancesOf({ placed }, KAFKA_COMPONENT);
  return [
    ...placed.flatMap((placement) => dirActions(placement, facts)),
    ...placed.flatMap((placement) => placement.layout.dataDirs.flatMap((dir) => identityActions(placement, dir, facts))),
    // Java comes first: if it does not start, the host gets nothing else.
    ...javaActions(placed, facts),
    ...placed.flatMap((placement) => placement.layout.bundles.flatMap((use) => bundleActions(placement, use, facts))),
    ...placed.flatMap((placement) => secretActions(placement, facts, trust)),
    ...placed.flatMap((placement) => certificateActions(placement, broker, facts, trust)),
    ...placed.flatMap((placement) => planner?.listenerInstallActions(placement, facts, trust) ?? []),
    // Services share files, so every record comes before any of them.
    ...placed.flatMap((placement) => fingerprintRecordActions(placement, facts)),
    ...placed.flatMap((placement) => placement.layout.files.flatMap((file) => fileActions(placement, file, facts))),
  ].filter(({ id }) => !seen.has(id) && seen.add(id));
}

type ActionBase = Pick<Action, 'id' | 'host' | 'component' | 'risks'>;

const actionBase = ({ instance }: PlacedInstance, kind: Action['kind'], subject: string): ActionBase => ({
  // The action id omits the component, so shared paths (base directory, software) are planned once per host.
  id: `${instance.host.name}/${kind}/${subject}`,
  host: instance.host.name,
  component: instance.component,
  risks: [],
});

function dirActions(placed: PlacedInstance, facts: HostFacts): readonly Action[] {
  const { layout } = placed;
  const data = layout.dataDirs.map(({ path }) => ({ path, mode: null }));
  return [...layout.dirs, ...data].flatMap(({ path, mode }): readonly Action[] => {
    const current = facts.dirs[path];
    // The mode of an existing data directory is left as the user set it.
    if (current?.kind === 'dir' && (mode === null || current.mode === mode)) return [];
    const summary = current?.kind === 'dir' ? `set the mode of ${path}` : `create ${path}`;
    return [{ ...actionBase(placed, 'dir', path), kind: 'dir', summary, path, mode: mode ?? 0o700 }];
  });
}

function identityActions(placed: PlacedInstance, dir: DataDir, facts: HostFacts): readonly Action[] {
  const current = facts.dirs[dir.path];
  if (current?.kind === 'dir' && current.identity !== null) return [];
  const path = `${dir.path}/fams-ops.json`;
  const summary = `mark ${dir.path} as owned by ${dir.record.component} ${dir.record.id}`;
  return [{ ...actionBase(placed, 'identity', path), kind: 'identity', summary, path, record: dir.record, expected: dir.allowedEntries }];
}

/** All services of a host share one Java. */
function javaActions(placed: readonly PlacedInstance[], facts: HostFacts): readonly Action[] {
  const [first] = placed;
  const use = first?.instance.javaBundle;
  if (first === undefined || use === undefined) return [];
  const install = bundleActions(first, use, facts).map((action) => ({ ...action, javaTrials: javaTrialsOf(placed) }));
  return install.length === 0 ? [] : [...unusedJavaRemovals(first, use, facts), ...install];
}

/** Whether the host has exactly this build, unmodified. Otherwise a `bundle` action is planned, which needs the archive. */
export function isInstalled({ dir, bundle }: SoftwareInstallPaths, facts: HostFacts): boolean {
  const current = facts.bundles[dir];
  return current?.kind === 'ours' && current.digest === bundle.digest && current.intact;
}

function bundleActions(placed: PlacedInstance, use: SoftwareInstallPaths, facts: HostFacts): readonly ActionOfKind<'bundle'>[] {
  if (isInstalled(use, facts)) return [];
  const action = (summary: string): ActionOfKind<'bundle'> => ({ ...actionBase(placed, 'bundle', use.dir), kind: 'bundle', summary, use });
  const { directory, digest } = use.bundle;
  const current = facts.bundles[use.dir];
  if (current?.kind !== 'ours') {
    const sharedWith = clusterWithSameBuild(facts, use);
    return [
      action(sharedWith === undefined ? `upload and unpack ${directory}` : `reuse ${directory} installed by cluster "${sharedWith}"`),
    ];
  }
  if (current.digest !== digest) return [action(`upload and unpack ${directory} to replace a different build`)];
  if (current.inactive === true) return [action(`switch to ${directory}, which is already installed`)];
  return [action(`upload and unpack ${directory} again: its files were modified`)];
}

function secretActions(placed: PlacedInstance, facts: HostFacts, trust: ClusterPki | null): readonly Action[] {
  const { secret, membership } = placed.layout;
  const caActions = (files: CaKeyFile | null | undefined, ca: CertificateAuthority | undefined, what: string): readonly Action[] => {
    // If the CA key is lost, there is nothing to write and the existing files are kept.
    if (!files || typeof ca?.key !== 'string') return [];
    const certificate = { path: files.publicPath, text: ca.certificates, mode: 0o644 };
    return [...fileActions(placed, certificate, facts), ...writeSecretActions(placed, files, what, facts)];
  };
  return [
    ...(secret === undefined ? [] : writeSecretActions(placed, secret, 'the cluster secret', facts)),
    ...caActions(membership?.caKey, trust?.authority, 'the CA private key'),
    ...caActions(membership?.clientCaKey, trust?.clients?.authority, 'the private key of the client CA'),
  ];
}

function writeSecretActions(placed: PlacedInstance, { path, sha256 }: PlannedSecret, what: string, facts: HostFacts): readonly Action[] {
  const current = facts.secrets[path];
  if (current?.kind === 'there' && current.sha256 === sha256) return [];
  const summary = current?.kind === 'there' ? `replace ${what} in ${path}` : `write ${what} to ${path}`;
  return [{ ...actionBase(placed, 'secret', path), kind: 'secret', summary, path, sha256 }];
}

/** @param broker the broker on the same host, which shares its certificate with the controller */
function certificateActions(
  placed: PlacedInstance,
  broker: PlacedInstance | undefined,
  facts: HostFacts,
  trust: ClusterPki | null,
): readonly Action[] {
  if (trust === null) return [];
  return (placed.layout.certificates ?? []).flatMap((use): readonly Action[] => {
    if (hasCurrentCertificate(use, trust, facts)) return [];
    const summary = `${facts.files[use.publicPath]?.kind === 'file' ? 'renew' : 'issue'} the certificate for ${use.name} in ${use.path}`;
    const formerName = use.advertised === undefined ? undefined : runningAdvertisedHost(broker ?? placed);
    return [
      {
        ...actionBase(placed, 'certificate', use.path),
        kind: 'certificate',
        summary,
        ...use,
        ...(formerName !== undefined && { formerName }),
      },
    ];
  });
}

function fileActions(placed: PlacedInstance, file: PlannedFile, facts: HostFacts): readonly Action[] {
  const current: FileFacts = facts.files[file.path] ?? { kind: 'absent' };
  if (current.kind === 'file' && current.mode === file.mode && current.text === file.text) return [];
  const { path, text, mode } = file;
  const same = current.kind === 'file' && current.text === text;
  const summary = same ? `set the mode of ${path} to ${mode.toString(8)}` : current.kind === 'absent' ? `write ${path}` : `update ${path}`;
  const diff = current.kind === 'file' && current.text !== null && !same ? unifiedDiff(path, current.text, text) : null;
  return [
    {
      ...actionBase(placed, 'file', path),
      kind: 'file',
      summary,
      path,
      text,
      mode,
      ...(diff !== null && { diff: FEATURES.reduce((text, feature) => feature.hideSecrets?.(text) ?? text, diff) }),
    },
  ];
}

function fingerprintRecordActions(placed: PlacedInstance, facts: HostFacts): readonly Action[] {
  const record = fingerprintRecordOf(placed, facts);
  const summary = `record which files ${placed.instance.component} has loaded, so that equivalent files leave it running`;
  return record === null ? [] : fileActions(placed, record, facts).map((action) => ({ ...action, summary }));
}

function unifiedDiff(path: string, before: string, after: string): string {
  const lines = createTwoFilesPatch(path, path, before, after, 'current', 'desired', { context: 2 }).split('\n');
  return lines.slice(1).join('\n').trimEnd();
}
