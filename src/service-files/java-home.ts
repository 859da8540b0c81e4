// How the scripts on a host name their Java: renders the reference, and reads it back from scripts of this and earlier releases.
import { quoteShellArg, splitShellWords } from '../errors/shell-quote.js';
import type { JavaFacts } from '../model/facts.js';
import type { HostDirs } from './paths.js';

/** The script that finds Java again after an update has renamed its directory. */
export const javaHomeScriptPath = (bin: string): string => `${bin}/java-home.sh`;

/** A command substitution that gives JAVA_HOME at the time that the script runs. */
export const javaHomeExpression = ({ home, link, major }: JavaFacts, { bin }: HostDirs): string =>
  `$(sh ${[javaHomeScriptPath(bin), link ?? home, String(major)].map(quoteShellArg).join(' ')})`;

/** The Java command line of a start script. */
export interface ScriptedJava {
  readonly home: string;
  /** Null in a script of 0.7.0 or earlier, which runs the Java in `home` or fails. */
  readonly major: number | null;
  /** The JVM options, without the class path. */
  readonly options: readonly string[];
}

const JAVA_HOME_LINE = /^JAVA_HOME=\$\(sh (.*)\) \|\| exit 1\n/m;
const JAVA_PROGRAM = '/bin/java';

/** Null if the text is not a start script. */
export function readScriptedJava(script: string): ScriptedJava | null {
  const command = /^exec ([^]*)/m.exec(script)?.[1];
  const [program = '', ...args] = splitShellWords(command ?? '');
  if (!program.includes(JAVA_PROGRAM)) return null;
  const options = args.slice(0, Math.max(0, args.indexOf('-cp')));
  const [, home, major] = splitShellWords(JAVA_HOME_LINE.exec(script)?.[1] ?? '');
  if (home !== undefined && major !== undefined) return { home, major: Number(major), options };
  return { home: program.slice(0, -JAVA_PROGRAM.length), major: null, options };
}

/** Removes what tells where Java is, so that two scripts that differ only in that compare equal. */
export const withoutJavaHome = (script: string): string =>
  script
    .replace(JAVA_HOME_LINE, '')
    .replace(/^export JAVA_HOME(?:=.*)?\n/gm, '')
    .replace(/^(exec| ) (?:"\$JAVA_HOME\/bin\/java"|\/\S*\/bin\/java|'\/.*?\/bin\/java') /gm, '$1 java ');
