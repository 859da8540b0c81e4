// Builds a software bill of materials (CycloneDX 1.5) for the hosts from the lock files.
import type { SoftwareArchiveIdentity } from '../model/component.js';
import type { PinnedJar, BundleLockFile } from './lock.js';

interface Wheel {
  readonly name: string;
  readonly version: string;
  readonly sha256: string;
}

export type Library = PinnedJar | Wheel;

interface InstalledBundle extends Pick<SoftwareArchiveIdentity, 'name' | 'version'> {
  /** Undefined for a user-supplied archive, whose jars are not listed. */
  readonly lock: BundleLockFile | undefined;
  /** For a bundle with another kind of lock file. */
  readonly libraries?: readonly Library[] | undefined;
  readonly sha256: string;
}

/** The output is reproducible: it has no timestamp or random serial number. */
export function renderSbom(cluster: string, installed: readonly InstalledBundle[]): string {
  const document = {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata: { component: { type: 'application', name: cluster, 'bom-ref': cluster } },
    components: installed.map(({ name, version, lock, libraries = lock?.jars, sha256 }) => ({
      type: 'application',
      'bom-ref': name,
      name,
      version,
      ...(libraries === undefined
        ? { hashes: hashes(sha256) }
        : { components: libraries.map((one) => ('group' in one ? libraryComponent(name, one) : wheelComponent(name, one))) }),
    })),
  };
  return `${JSON.stringify(document, null, 2)}\n`;
}

/** The bom-ref includes the bundle name, because it must be unique and two bundles can contain the same jar. */
function libraryComponent(bundle: string, { group, artifact, version, classifier, sha256, license }: PinnedJar): object {
  const purl = `pkg:maven/${group}/${artifact}@${version}${classifier === undefined ? '' : `?classifier=${classifier}`}`;
  const licenses = license === undefined ? {} : { licenses: [{ expression: license }] };
  return { type: 'library', 'bom-ref': `${bundle}/${purl}`, group, name: artifact, version, ...licenses, purl, hashes: hashes(sha256) };
}

function wheelComponent(bundle: string, { name, version, sha256 }: Wheel): object {
  const purl = `pkg:pypi/${name}@${encodeURIComponent(version)}`;
  return { type: 'library', 'bom-ref': `${bundle}/${purl}`, name, version, purl, hashes: hashes(sha256) };
}

const hashes = (content: string): readonly object[] => [{ alg: 'SHA-256', content }];
