import type { JavaFacts } from '../../../model/facts.js';

/** Forces UTF-8 in any locale. sun.jnu.encoding (file names) works only on Java 8; Java 19+ needs the stdout and stderr options. */
export const UTF8_JVM_OPTIONS = ['-Dfile.encoding=UTF-8', '-Dsun.jnu.encoding=UTF-8', '-Dstdout.encoding=UTF-8', '-Dstderr.encoding=UTF-8'];

/** On Java 18 and later, a worker encodes its executors' environment and options using its own locale. */
export const utf8Environment = ({ major }: JavaFacts): Readonly<Record<string, string>> => (major < 18 ? {} : { LC_ALL: 'C.UTF-8' });
