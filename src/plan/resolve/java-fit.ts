import type { Cluster, ComponentName, Host } from '../../model/cluster.js';
import type { ComponentSpec, Instance, ResolvedInstances } from '../../model/component.js';
import type { HostFacts, JavaFacts, JavaVersionRange } from '../../model/facts.js';
import { javaMajor } from '../../model/queries/java.js';
import { scriptedJavaOf } from '../../model/queries/scripted-java.js';
import { hostDirsOf, planJavaInstall } from '../../service-files/paths.js';
import { PLATFORMS } from '../../model/platforms.js';

/** The Java versions on which a platform suite runs, in ascending order. */
export const TESTED_JAVA_VERSIONS: readonly number[] = [
  ...new Set(PLATFORMS.flatMap(({ hosts }) => hosts.map(({ java }) => java))),
].toSorted((a, b) => a - b);

/** Considers both the Kafka and the Spark roles, whichever is being deployed, because all services on a host share one Java. */
export function supportedJavaRange(
  roles: readonly ComponentName[],
  specs: readonly ComponentSpec[],
  software?: Cluster['software'],
): JavaVersionRange {
  const here = specs.filter(({ name }) => roles.includes(name));
  const limits = here.flatMap(({ maxJava }) => (software && maxJava?.(software)) ?? []);
  return {
    min: Math.max(0, ...here.map(({ minJava }) => minJava)),
    ...(limits.length > 0 && { max: Math.min(...limits) }),
    tested: TESTED_JAVA_VERSIONS,
  };
}

/** The Java to assume when the hosts have not been inspected: in the `render` command, and when building the facts request. */
const ASSUMED_JAVA: JavaFacts = { home: '/usr', version: '17', major: 17 };

/** The Java that the host's services are to run on. */
export function javaOf(
  cluster: Cluster,
  host: Host,
  bundles: ResolvedInstances['bundles'],
  facts: HostFacts | undefined,
): Pick<Instance, 'java' | 'javaBundle'> {
  const javaBundle = planJavaInstall(cluster, host, bundles);
  if (javaBundle === undefined) return { java: facts?.java ?? missingJavaOf(cluster, host, facts) };
  // The version is empty if the archive is not on this machine. The facts then describe the installed bundle.
  const { version } = javaBundle.bundle;
  const major = javaMajor(version);
  const java = major === null ? (facts?.java ?? ASSUMED_JAVA) : { version, major };
  return { java: { ...java, home: javaBundle.dir }, javaBundle };
}

/** A host that has lost its Java keeps the one in its start scripts, so that they are not reported as drift too. */
function missingJavaOf(cluster: Cluster, host: Host, facts: HostFacts | undefined): JavaFacts {
  const scripts = host.roles.map((role) => facts?.files[`${hostDirsOf(cluster, host).bin}/${role}.run`]);
  const [scripted] = scripts.flatMap((file) => scriptedJavaOf(file) ?? []);
  const major = scripted?.major ?? ASSUMED_JAVA.major;
  return { home: host.java.home ?? scripted?.home ?? ASSUMED_JAVA.home, version: String(major), major };
}
