import { check, crit, ok, warn } from '../../model/checks/check.js';
import { hostOsLimitsSource } from './sources.js';
import type { Finding } from '../../model/check.js';
import type { HostName } from '../../model/cluster.js';
import type { HostOsLimits } from './read-limits.js';

export const hostJvm = check({
  id: 'host.jvm',
  title: 'Java starts',
  phase: 'before',
  needs: { limits: hostOsLimitsSource },
  explain:
    'Runs java -version with the largest heap of the host and, like the services, without the JAVA_TOOL_OPTIONS and _JAVA_OPTIONS of ' +
    'the login shell. Warns about a 32-bit JVM, which supports only small heaps and can memory-map only a few log indexes.',
  // Skip hosts without Java, which the host.java-fits check reports.
  judge: ({ limits }) => [...limits].flatMap(([host, { java }]) => (java === null ? [] : [judgeJvm(host, java)])),
});

function judgeJvm(host: HostName, { exitCode, output }: NonNullable<HostOsLimits['java']>): Finding {
  const last = output.trim().split('\n').at(-1) ?? '';
  if (exitCode !== 0) {
    const fix = `Run Java manually on ${host}. If it cannot reserve enough memory, configure smaller heaps. Otherwise, reinstall it.`;
    return crit(host, exitCode, `Java fails to start (exit code ${exitCode}): ${firstError(output)}`, fix);
  }
  if (/\b64-bit\b/i.test(output)) return ok(host, 64, last);
  // JVMs from other vendors do not always report whether they are 32-bit or 64-bit.
  if (/\b(32-bit|client vm|minimal vm)\b/i.test(output) || /^OpenJDK (Server|Zero) VM/m.test(output))
    return warn(host, 32, `the JVM is 32-bit: ${last}`, `Install a 64-bit Java on ${host}.`);
  return ok(host, null, `${last} (does not report whether it is 64-bit)`);
}

const firstError = (output: string): string =>
  output
    .split('\n')
    .find((line) => /error|could not|cannot|invalid|not found/i.test(line))
    ?.trim() ?? output.trim().slice(-200);
