// How the scripts on a host name their Java.
import { quoteShellArg } from '../errors/shell-quote.js';
import type { JavaFacts } from '../model/facts.js';
import type { HostDirs } from './paths.js';
import { JAVA_HOME_LINE } from '../model/queries/scripted-java.js';

/** The script that finds Java again after an update has renamed its directory. */
export const javaHomeScriptPath = (bin: string): string => `${bin}/java-home.sh`;

/** A command substitution that gives JAVA_HOME at the time that the script runs. */
export const javaHomeExpression = ({ home, link, major }: JavaFacts, { bin }: HostDirs): string =>
  `$(sh ${[javaHomeScriptPath(bin), link ?? home, String(major)].map(quoteShellArg).join(' ')})`;

/** Removes what tells where Java is, so that two scripts that differ only in that compare equal. */
export const withoutJavaHome = (script: string): string =>
  script
    .replace(JAVA_HOME_LINE, '')
    .replace(/^export JAVA_HOME(?:=.*)?\n/gm, '')
    .replace(/^(exec| ) (?:"\$JAVA_HOME\/bin\/java"|\/\S*\/bin\/java|'\/.*?\/bin\/java') /gm, '$1 java ');
