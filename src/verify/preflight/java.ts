import { check, facts, crit, ok, warn, remedy, conditional, forHost, changes } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { ComponentSpec } from '../../model/component.js';
import type { HostFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { TESTED_JAVA_VERSIONS } from '../../plan/resolve/java-fit.js';
import { evaluateEachHost } from './hosts.js';

export const hostJavaFits = check({
  id: 'host.java-fits',
  title: 'A supported Java is installed',
  phase: 'before',
  needs: { facts },
  explain:
    'fams-ops uses java.home from the inventory if it is set, and otherwise searches JAVA_HOME, the PATH, /usr/lib/jvm, /usr/java and ' +
    '/opt. Services keep their current Java. Otherwise fams-ops picks the newest tested version that all roles of the host support, ' +
    'or else the newest compatible one. Java 8, 11, 17 and 21 are tested; another compatible version will probably work and is a ' +
    'warning. Critical if Java is missing, too old or too new for a component.',
  judge: ({ facts }, resolved) => evaluateEachHost(facts, resolved, (host, placed) => judgeJava(host, placed, resolved.specs)),
});

function judgeJava({ host, java }: HostFacts, placed: readonly PlacedInstance[], specs: readonly ComponentSpec[]): readonly Finding[] {
  const hostSpecs = specs.filter(({ name }) => placed.some(({ instance }) => instance.component === name));
  const minMajor = Math.max(0, ...hostSpecs.map(({ minJava }) => minJava));
  if (minMajor === 0) return [];
  const [strictest] = hostSpecs.filter(({ maxJava }) => maxJava !== null).toSorted((a, b) => (a.maxJava ?? 0) - (b.maxJava ?? 0));
  const tested = TESTED_JAVA_VERSIONS.join(', ');
  const installHint = remedy`Install a Java runtime on ${host} (tested: ${tested}), for example with ${conditional(forHost(host, changes('apt-get install openjdk-17-jre-headless')))}, or set java.home to an existing one.`;
  const configuredHome = placed[0]?.instance.host.java.home ?? null;
  if (java === null) return [crit(host, null, `no Java was found${configuredHome === null ? '' : ` in ${configuredHome}`}`, installHint)];
  const { major, version, home } = java;
  const found = `found Java ${version} (${home})`;
  if (major < minMajor) return [crit(host, major, `${found}, but Java ${minMajor} or later is required`, installHint)];
  if (strictest !== undefined && strictest.maxJava !== null && major > strictest.maxJava) {
    const fix = `Install an older Java alongside it (tested: ${tested}) and set java.home to its directory.`;
    return [crit(host, major, `${found}, but ${strictest.title} supports at most Java ${strictest.maxJava}`, fix)];
  }
  if (!TESTED_JAVA_VERSIONS.includes(major)) {
    const fix = `It will probably work. To be safe, set java.home to a tested version (${tested}).`;
    return [warn(host, major, `${found}, which is not a tested major version (${tested})`, fix)];
  }
  return [ok(host, major, `Java ${version} in ${home}`)];
}
