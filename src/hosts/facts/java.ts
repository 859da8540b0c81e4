// Pure: selects the Java installation for a host's services. The choice is deterministic, so a second run changes nothing.
import type { JavaFacts, JavaVersionRange } from '../../model/facts.js';

/**
 * Picks a compatible Java: the one in use, to avoid a restart; else the newest tested one; else the newest. If none is compatible, returns
 * an incompatible one for the error message. `inUse` lists the Java homes of the running services that fams-ops manages.
 */
export function chooseJava(javas: readonly JavaFacts[], fit: JavaVersionRange | undefined, inUse: readonly string[]): JavaFacts | null {
  const { min, max, tested } = fit ?? { min: 0, max: null, tested: [] };
  const compatible = javas.filter(({ major }) => major >= min && (max === null || major <= max));
  const isInUse = ({ home }: JavaFacts): boolean => inUse.includes(home);
  const isTested = ({ major }: JavaFacts): boolean => tested.includes(major);
  const choices = [compatible.filter(isInUse), compatible.filter(isTested), compatible, javas.filter(isInUse), javas];
  return newest(choices.find((candidates) => candidates.length > 0) ?? []);
}

const newest = (javas: readonly JavaFacts[]): JavaFacts | null =>
  javas.toSorted((a, b) => b.major - a.major || compareVersions(b.version, a.version) || (a.home < b.home ? -1 : 1))[0] ?? null;

/** Compares numerically: `17.0.9` sorts before `17.0.15`. */
function compareVersions(left: string, right: string): number {
  const numbers = (version: string): readonly number[] => (version.match(/\d+/g) ?? []).map(Number);
  const rightNumbers = numbers(right);
  const differences = numbers(left).map((number, i) => number - (rightNumbers[i] ?? 0));
  return differences.find((difference) => difference !== 0) ?? 0;
}

/** `1.8.0_412` is 8, `17.0.15` is 17, `22-ea` is 22. Returns null for an invalid version. */
export function javaMajor(version: string): number | null {
  const match = /^(?:1\.)?(\d+)(?![\d])/.exec(version);
  return match ? Number(match[1]) : null;
}
