// The environment of the Spark processes.
import { expect, it } from 'vitest';
import { hostDirsOf } from '../../../../src/service-files/paths.js';
import { sparkEnvironment } from '../../../../src/features/streaming/spark/paths.js';
import type { JavaFacts } from '../../../../src/model/facts.js';
import { JAVA_17, JAVA_8, resolvedFor } from '../../../support/fixtures/cluster.js';

const JAVA_21: JavaFacts = { home: '/usr/lib/jvm/java-21', version: '21.0.8', major: 21 };

it.each([
  ['JAVA_TOOL_OPTIONS', JAVA_8, undefined],
  ['JDK_JAVA_OPTIONS', JAVA_17, undefined],
  ['JDK_JAVA_OPTIONS', JAVA_21, 'C.UTF-8'],
])('%s sets the UTF-8 encoding on %o', (variable, java, language) => {
  const resolved = resolvedFor({ java, hosts: [{ address: 'a', roles: ['zookeeper', 'kafka', 'spark-master', 'spark-worker'] }] });
  const worker = resolved.instances.find(({ component }) => component === 'spark-worker');
  if (worker === undefined) throw new Error('no worker');
  const environment = sparkEnvironment(worker, resolved, hostDirsOf(resolved.cluster, worker.host), '/spark');
  expect(environment[variable]).toContain('-Dfile.encoding=UTF-8');
  expect(environment['LC_ALL']).toBe(language);
});
