import type { ComponentName } from '../../model/cluster.js';
import type { ComponentSpec } from '../../model/component.js';
import type { JavaVersionRange } from '../../model/facts.js';
import { PLATFORMS } from '../../model/platforms.js';

/** The Java versions on which a platform suite runs, in ascending order. */
export const TESTED_JAVA_VERSIONS: readonly number[] = [
  ...new Set(PLATFORMS.flatMap(({ hosts }) => hosts.map(({ java }) => java))),
].toSorted((a, b) => a - b);

/** Considers both the Kafka and the Spark roles, whichever is being deployed, because all services on a host share one Java. */
export function supportedJavaRange(roles: readonly ComponentName[], specs: readonly ComponentSpec[]): JavaVersionRange {
  const here = specs.filter(({ name }) => roles.includes(name));
  const newest = here.flatMap(({ maxJava }) => maxJava ?? []);
  return {
    min: Math.max(0, ...here.map(({ minJava }) => minJava)),
    max: newest.length === 0 ? null : Math.min(...newest),
    tested: TESTED_JAVA_VERSIONS,
  };
}
