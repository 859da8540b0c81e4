// Pure: selects the Java installation for a host's services. The choice is deterministic, so a second run changes nothing.
import type { JavaFacts, JavaVersionRange } from '../../model/facts.js';
import type { ScriptedJava } from '../../model/queries/scripted-java.js';

/** The Java that the active services of a host run on, or are set up to run on. */
export interface JavaInUse {
  /** The Java homes of the running processes. */
  readonly running: readonly string[];
  /** The Java of their start scripts, which an update may have renamed or removed since. */
  readonly scripted: readonly Pick<ScriptedJava, 'home' | 'major'>[];
}

/**
 * Picks a compatible Java: the one in use, to avoid a restart; else the same major version; else the newest tested one; else the newest.
 * If none is compatible, returns an incompatible one for the error message.
 */
export function chooseJava(
  javas: readonly JavaFacts[],
  fit: JavaVersionRange | undefined,
  { running, scripted }: JavaInUse,
): JavaFacts | null {
  const { min, max = Infinity, tested }: JavaVersionRange = fit ?? { min: 0, tested: [] };
  const compatible = javas.filter(({ major }) => major >= min && major <= max);
  const isRunning = ({ home }: JavaFacts): boolean => running.includes(home);
  const isScripted = ({ home, link }: JavaFacts): boolean => scripted.some((java) => java.home === home || java.home === link);
  const hasScriptedMajor = ({ major }: JavaFacts): boolean => scripted.some((java) => java.major === major);
  const isTested = ({ major }: JavaFacts): boolean => tested.includes(major);
  const preferred = [isRunning, isScripted, hasScriptedMajor, isTested].map((isPreferred) => compatible.filter(isPreferred));
  return newest([...preferred, compatible, javas.filter(isRunning), javas].find((candidates) => candidates.length > 0) ?? []);
}

/** `1.8.0` alone names a major version; `1.8.0.412` and `21.0.8` are patch levels. */
const hasPatchLevel = (path: string): boolean => /\d\.\d+\.\d/.test(path.replace(/(?<![\d.])1\.\d+\.0(?![._]\d)/g, ''));

/**
 * Adds the link that the package manager keeps while it renames the directory at each update, as on RHEL. A link without the major version
 * in its name, such as `jre`, would lead to another Java one day.
 */
export function withStableLink(java: JavaFacts, links: readonly string[]): JavaFacts {
  const namesMajor = new RegExp(`(?<![\\d.])(?:1\\.)?${java.major}(?!\\d)[^/]*$`);
  const stable = links.filter((link) => namesMajor.test(link) && !hasPatchLevel(link));
  const [link] = stable.toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1));
  return link === undefined || !hasPatchLevel(java.home) ? java : { ...java, link };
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
