// The remedy for a host without a suitable Java.
import type { Remedy } from '../model/check.js';
import { changes, conditional, forHost, remedy } from '../model/checks/check.js';
import type { HostFacts, OsRelease } from '../model/facts.js';

export function installJavaRemedy({ host, os }: HostFacts): Remedy {
  const command = os === undefined ? null : installCommandOf(os);
  const how = command === null ? remedy`with its package manager` : remedy`with ${conditional(forHost(host, changes(command)))}`;
  return remedy`Install Java on ${host} ${how}. Without root, set java.bundle to a vendor's tar.gz, or java.home to an installed Java.`;
}

/** A package with Java 17 or later that this release has. Null for an unknown distribution. */
function installCommandOf({ ids, version }: OsRelease): string | null {
  const [own] = ids;
  // Rolling releases and Debian testing have no version.
  const major = version === '' ? Infinity : Number.parseInt(version, 10);
  // The default Java of these releases is 11. Debian 13 no longer has 17.
  if ((own === 'debian' && major < 12) || (own === 'ubuntu' && major < 24)) return 'apt-get install openjdk-17-jre-headless';
  if (own === 'debian' || own === 'ubuntu' || own === 'raspbian') return 'apt-get install default-jre-headless';
  if (own === 'amzn') return 'yum install java-17-amazon-corretto-headless';
  if (own === 'fedora') return 'dnf install java-latest-openjdk-headless';
  if ((own === 'ol' || ids.includes('rhel')) && major >= 8) return 'dnf install java-21-openjdk-headless';
  if (ids.includes('suse')) return 'zypper install java-21-openjdk-headless';
  return own === 'alpine' ? 'apk add openjdk17-jre-headless' : null;
}
