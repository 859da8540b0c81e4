import { asDrift, notCompared, ok, unknown, warn, remedy, ops, conditional, on, reads, check, facts } from '../../model/checks/check.js';
import type { Finding } from '../../model/check.js';
import type { ComponentName } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import type { HostFacts, ServiceFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { deployCommandOf } from '../../registry/specs.js';
import { installJavaRemedy } from '../java-remedy.js';
import { isScheduledApplication } from '../../model/queries/applications.js';
import { scriptedJavaOf } from '../../model/queries/scripted-java.js';

export const hostJava = check({
  id: 'host.java',
  title: 'Services run on a supported Java',
  needs: { facts },
  explain:
    'Inspects the Java runtime of each running process through /proc, not the one on the PATH. Warns if it is older than the ' +
    'component requires, if an update replaced or removed it while the process was running, or if its major version differs from the other ' +
    'hosts although the inventory does not select it. Also warns if the host no longer has a Java to start the service with.',
  judge: ({ facts }, { specs }, placed) => {
    const majors = commonMajors(facts, placed);
    return placed.flatMap((placement) => {
      const { component, host } = placement.instance;
      const hostFacts = facts.get(host.name);
      const service = hostFacts?.services[component];
      const spec = specs.find(({ name }) => name === component);
      if (hostFacts === undefined || service === undefined || spec === undefined) return [];
      return [
        judgeNextStart(placement, spec, service, hostFacts) ?? judgeService(placement, spec, service, hostFacts, majors.get(component)),
      ];
    });
  },
});

/** Returns the most common Java major version of each component. Ties go to the newest. */
function commonMajors(facts: ReadonlyMap<string, HostFacts>, placed: readonly PlacedInstance[]): ReadonlyMap<string, number> {
  const majorsOf = (component: ComponentName): readonly number[] =>
    placed.flatMap(({ instance }) => {
      const major = facts.get(instance.host.name)?.services[component]?.runtime?.major;
      return instance.component === component && major !== undefined ? [major] : [];
    });
  return new Map(
    [...new Set(placed.map(({ instance }) => instance.component))].map((component) => {
      const majors = majorsOf(component);
      const times = (major: number): number => majors.filter((other) => other === major).length;
      return [component, majors.toSorted((a, b) => times(b) - times(a) || b - a)[0] ?? 0];
    }),
  );
}

/** Null unless the service has lost its Java, or would get one that is too old. */
function judgeNextStart(
  { instance, layout }: PlacedInstance,
  { minJava, title }: ComponentSpec,
  { state, removedJava }: ServiceFacts,
  host: HostFacts,
): Finding | null {
  const { component } = instance;
  const target = `${host.host}/${component}`;
  const deploy = ops[deployCommandOf(component)];
  if (state === 'absent') return null;
  const configured = instance.host.java.home;
  const fix =
    configured === null ? installJavaRemedy(host) : 'Reinstall that Java, correct java.home, or remove it to let fams-ops find Java.';
  // host.bundle reports a java.bundle that is not installed.
  if (host.java === null && instance.javaBundle === undefined) {
    const hasBundle = scriptedJavaOf(host.files[layout.service.run])?.home.startsWith(`${layout.service.base}/bundles/`) === true;
    const missing = hasBundle
      ? 'java.bundle is no longer set, and the host has no other Java'
      : 'cannot start again, because the host has no Java';
    return warn(
      target,
      null,
      configured === null ? missing : `java.home has no complete Java: ${configured}`,
      remedy`${fix} Then run ${conditional(deploy)}.`,
    );
  }
  if (host.java !== null && host.java.major < minJava) {
    const problem = `${host.java.home} has Java ${host.java.version}, but ${title} requires Java ${minJava} at its next start`;
    return warn(target, host.java.version, problem, remedy`${fix} Then run ${conditional(deploy)}.`);
  }
  if (removedJava === undefined) return null;
  const script = host.files[layout.service.run];
  const isCurrent = script?.kind === 'file' && layout.files.some(({ path, text }) => path === layout.service.run && text === script.text);
  const restart = ops.restart(component, host.host);
  const nextSteps = isCurrent
    ? remedy`Restart it with ${restart}.`
    : remedy`Run ${deploy} to switch to the installed Java, then ${restart}.`;
  return warn(target, null, `runs on the Java of ${removedJava}, which was removed after the process started`, nextSteps);
}

function judgeService(
  placed: PlacedInstance,
  { minJava, title }: ComponentSpec,
  { state, pid, runtime }: ServiceFacts,
  { java: installed }: HostFacts,
  common = 0,
): Finding {
  const { component, host } = placed.instance;
  const target = `${host.name}/${component}`;
  if (state !== 'running' || pid === null) return ok(target, null, 'is not running, so there is no Java to check');
  const inspect = remedy`Check ${on(host.name, reads('ls -l', `/proc/${pid}/exe`))}.`;
  if (runtime === null && isScheduledApplication(placed)) return notCompared(target, 'its scheduled run may just have ended');
  if (runtime === null) return unknown(target, 'could not determine the Java runtime of the process', inspect);
  const { home, version, major, replaced } = runtime;
  const message = `runs on Java ${version} in ${home}`;
  const fix = remedy`Set java.bundle or java.home for ${host.name} in the inventory to a different Java, then run ${conditional(ops.provision)}.`;
  if (major < minJava) return warn(target, version, `${message}, but ${title} requires Java ${minJava}`, fix);
  const restart = remedy`Restart it with ${ops.restart(component, host.name)}.`;
  const isSelected = host.java.home !== null || host.java.bundle !== undefined;
  if (isSelected && installed !== null && version !== installed.version) {
    const switchOver = remedy`Run ${ops[deployCommandOf(component)]}. If that restarts nothing: ${conditional(restart)}`;
    return asDrift(warn(target, version, `${message}, but the inventory selects Java ${installed.version}`, switchOver));
  }
  if (major !== common && !isSelected) return asDrift(warn(target, version, `${message}, but other hosts use Java ${common}`, fix));
  if (replaced) return warn(target, version, `${message}, which was replaced after the process started`, restart);
  return ok(target, version, message);
}
