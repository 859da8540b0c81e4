// Reads the Java back from a start script of this or an earlier release.
import { splitShellWords } from '../../errors/shell-quote.js';
import type { FileFacts } from '../facts.js';

/** The Java command line of a start script. */
export interface ScriptedJava {
  readonly home: string;
  /** Null in a script of 0.7.0 or earlier, which runs the Java in `home` or fails. */
  readonly major: number | null;
  /** The JVM options, without the class path. */
  readonly options: readonly string[];
}

/** See templates/service/jvm.run. */
export const JAVA_HOME_LINE = /^JAVA_HOME=\$\(sh (.*)\) \|\| exit 1\n/m;
const JAVA_PROGRAM = '/bin/java';

/** Null if the file is not a start script. */
export function scriptedJavaOf(file: FileFacts | undefined): ScriptedJava | null {
  const script = file?.kind === 'file' ? (file.text ?? '') : '';
  const command = /^exec ([^]*)/m.exec(script)?.[1];
  const [program = '', ...args] = splitShellWords(command ?? '');
  if (!program.includes(JAVA_PROGRAM)) return null;
  // The script of an application has the user's options in its arguments.
  const options = args.slice(0, Math.max(0, args.indexOf('-cp'))).filter((option) => !option.includes('$@'));
  const [, home, major] = splitShellWords(JAVA_HOME_LINE.exec(script)?.[1] ?? '');
  if (home !== undefined && major !== undefined) return { home, major: Number(major), options };
  return { home: program.slice(0, -JAVA_PROGRAM.length), major: null, options };
}
