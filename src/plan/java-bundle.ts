// Plans what goes with the installation of `java.bundle`.
import type { SoftwareInstallPaths } from '../model/component.js';
import type { JavaTrial } from '../model/java.js';
import type { HostFacts } from '../model/facts.js';
import { actionHead, type Action } from '../model/plan/action.js';
import type { PlacedInstance } from '../model/resolved.js';
import { previousSoftwareRemoval } from '../service-files/actions.js';
import { scriptedJavaOf } from '../model/queries/scripted-java.js';
import { jvmOptionsTrialOf } from '../service-files/jvm.js';

/** The jvmOptions that the new Java must accept before any service is switched to it. */
export const javaTrialsOf = (placed: readonly PlacedInstance[]): readonly JavaTrial[] =>
  placed.flatMap(({ instance }) => (instance.settings.jvmOptions === undefined ? [] : [jvmOptionsTrialOf(instance, instance.java)]));

/** Removes the earlier Java bundles that no service uses. The one that the new bundle replaces is still in use, so it stays for a rollback. */
export function unusedJavaRemovals({ instance }: PlacedInstance, { record }: SoftwareInstallPaths, facts: HostFacts): readonly Action[] {
  const inUse = [
    ...Object.values(facts.files).map((file) => scriptedJavaOf(file)?.home),
    ...Object.values(facts.services).map(({ runtime }) => runtime?.home),
  ];
  const isInUse = (dir: string): boolean => inUse.some((home) => home !== undefined && `${home}/`.startsWith(`${dir}/`));
  return (facts.previousSoftware ?? [])
    .filter((software) => software.record === record && !isInUse(software.dir) && !isInUse(software.real))
    .map((software) => ({
      ...actionHead(facts.host, instance.component, 'remove', software.dir),
      summary: `remove ${software.dir}, an earlier Java that no service uses`,
      ...previousSoftwareRemoval(software),
    }));
}
