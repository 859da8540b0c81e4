import { check, facts, crit, ok, unknown, warn, remedy, reads } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { Instance, SoftwareArchiveIdentity } from '../../model/component.js';
import type { HostFacts, JavaFacts, JavaVersionRange } from '../../model/facts.js';
import { installedJavaOf } from '../../model/queries/java.js';
import type { PlacedInstance, ResolvedCluster } from '../../model/resolved.js';
import { TESTED_JAVA_VERSIONS, supportedJavaRange } from '../../plan/resolve/java-fit.js';
import { installJavaRemedy } from '../java-remedy.js';
import { evaluateEachHost } from './hosts.js';

const TESTED = TESTED_JAVA_VERSIONS.join(', ');

export const hostJavaFits = check({
  id: 'host.java-fits',
  title: 'A supported Java is installed',
  phase: 'before',
  needs: { facts },
  explain:
    'fams-ops uses java.bundle or java.home from the inventory, and otherwise searches JAVA_HOME, the PATH, /usr/lib/jvm, /usr/java and ' +
    '/opt. Services keep their current Java. Otherwise fams-ops picks the newest tested version that all roles of the host support, ' +
    `or else the newest compatible one. Java ${TESTED} are tested; another compatible version is a warning. Critical if Java is ` +
    'missing, too old or too new for a component, or if java.bundle is built for another CPU or C library.',
  judge: ({ facts }, resolved) => evaluateEachHost(facts, resolved, (host, placed) => judgeJava(host, placed, resolved)),
});

function judgeJava(host: HostFacts, placed: readonly PlacedInstance[], { specs, cluster }: ResolvedCluster): readonly Finding[] {
  const roles = placed.map(({ instance }) => instance.component);
  const range = supportedJavaRange(roles, specs, cluster.software);
  const { min } = range;
  const instance = placed[0]?.instance;
  if (instance === undefined || min === 0) return [];
  if (instance.javaBundle !== undefined) return [judgeBundle(host, instance, instance.javaBundle.bundle, range)];
  const configured = instance.host.java.home;
  const fix =
    configured === null
      ? installJavaRemedy(host)
      : remedy`Correct java.home, or remove it to let fams-ops find Java. If the host has none: ${installJavaRemedy(host)}`;
  if (host.java === null) return [crit(host.host, null, `no Java was found${configured === null ? '' : ` in ${configured}`}`, fix)];
  const { major, version, home } = host.java;
  if (major < min) return [crit(host.host, major, `found Java ${version} (${home}), but Java ${min} or later is required`, fix)];
  return [judgeTooNew(host.host, host.java, range) ?? judgeTested(host.host, host.java, home)];
}

function judgeBundle(host: HostFacts, instance: Instance, { platform }: SoftwareArchiveIdentity, range: JavaVersionRange): Finding {
  const { min } = range;
  const installed = installedJavaOf(instance, host);
  if (platform === undefined && installed === null)
    return unknown(host.host, 'the archive of java.bundle is not on this machine', remedy`Fetch it with ${reads('fams-ops bundle')}.`);
  const cpu = host.system.split(' ').at(-1) ?? '';
  const libc = host.libc ?? 'glibc';
  const { major, version } = installed ?? instance.java;
  if (platform !== undefined && installed === null && (platform.cpu !== cpu || platform.libc !== libc)) {
    const problem = `java.bundle is built for ${platform.cpu} with ${platform.libc}, but this host is ${cpu} with ${libc}`;
    return crit(host.host, major, problem, `Set java.bundle for ${host.host} to the vendor's archive for Linux on ${cpu} with ${libc}.`);
  }
  if (major < min)
    return crit(
      host.host,
      major,
      `java.bundle has Java ${version}, but Java ${min} or later is required`,
      'Set java.bundle to a newer Java.',
    );
  return judgeTooNew(host.host, installed ?? instance.java, range) ?? judgeTested(host.host, installed ?? instance.java, 'java.bundle');
}

function judgeTooNew(host: string, { major, version }: JavaFacts, { max = Infinity }: JavaVersionRange): Finding | null {
  const fix = `Install Java ${max}, and name it in java.home or java.bundle if you have set one of these. Or choose a later spark.version.`;
  return major > max ? crit(host, major, `found Java ${version}, but this release of Spark needs Java ${max} or earlier`, fix) : null;
}

function judgeTested(host: string, { major, version }: JavaFacts, where: string): Finding {
  if (TESTED_JAVA_VERSIONS.includes(major)) return ok(host, major, `Java ${version} in ${where}`);
  const problem = `found Java ${version} (${where}), which is not a tested major version (${TESTED})`;
  return warn(host, major, problem, 'Set java.bundle or java.home to a tested version, or try this one on a test cluster first.');
}
