// Class data sharing (CDS) in a start script. The archive itself is managed by templates/service/cds.sh.
import { quoteShellArg } from '../errors/shell-quote.js';
import type { ComponentName } from '../model/cluster.js';
import { heapSizeToKb } from './jvm.js';
import type { HostDirs } from './paths.js';

/** The services of a host that name the same archive share it. */
export interface CdsArchive {
  readonly name: string;
  /** The class path of each of them must begin with these entries. */
  readonly classPath: readonly string[];
}

/** With these options, the user manages CDS. A JVM refuses to combine some of them with ours. */
const CDS_OPTION = /-Xshare:|-XX:[+-]?(?:\w*Shared(?:Archive|ClassList|Spaces)|ArchiveClasses|DumpLoadedClassList|AOT)/;
/** A JVM with another object layout would ignore our archive, and lose the one of its JDK too. */
const LAYOUT_OPTION = /-XX:(?:\+UseZGC|-UseCompressed|\+UseCompactObjectHeaders|ObjectAlignmentInBytes)/;
/** An agent that transforms classes can crash the JVM on an archived one; see Agent.java in jobs/spark-4. */
const AGENT_OPTION = /-(?:javaagent|agentpath|agentlib):/;
const MAX_COMPRESSED_OOPS_HEAP_KB = heapSizeToKb('31g');

export const allowsCds = (heap: string, userOptions: readonly string[]): boolean =>
  heapSizeToKb(heap) <= MAX_COMPRESSED_OOPS_HEAP_KB &&
  !userOptions.some((option) => [CDS_OPTION, LAYOUT_OPTION, AGENT_OPTION].some((pattern) => pattern.test(option)));

/** Prepends the options to the script's arguments. */
export function cdsLines(component: ComponentName, { base, bin }: HostDirs, { name, classPath }: CdsArchive): string {
  const command = [`${bin}/cds.sh`, 'options', base, component, name, classPath.join(':')].map(quoteShellArg).join(' ');
  return `# shellcheck disable=SC2046  # the options of class data sharing\nset -- $(sh ${command}) "$@"\n`;
}

/** Makes two start scripts compare equal if only one uses CDS, which is no reason for a restart. */
export const withoutCds = (script: string): string =>
  script.replace(/^set -- \$\(sh .*\/cds\.sh'? options .*\n/m, '').replace(/^ {2}"\$@" \\\n/m, '');
