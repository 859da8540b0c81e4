// Which start scripts use class data sharing, and that adding it restarts no service.
import { expect, it } from 'vitest';
import type { ComponentSettings } from '../../../src/model/cluster.js';
import { scriptedJavaOf } from '../../../src/model/queries/scripted-java.js';
import type { PlacedInstance } from '../../../src/model/resolved.js';
import { isEquivalentChange } from '../../../src/service-files/fingerprint.js';
import { clusterFor, fileOf, freshHost } from '../../support/fixtures/facts.js';

const HOST = '10.0.0.1';

function brokerWith(settings: Partial<ComponentSettings>): { readonly broker: PlacedInstance; readonly script: string } {
  const { placed } = clusterFor({ hosts: [HOST], kafka: '4.4.0', settings: { kafka: settings } });
  const broker = placed.find(({ instance }) => instance.component === 'kafka');
  if (broker === undefined) throw new Error('no broker');
  return { broker, script: broker.layout.files.find(({ path }) => path === broker.layout.service.run)?.text ?? '' };
}

it.each<readonly [Partial<ComponentSettings>, boolean]>([
  [{ heap: '31g', jvmOptions: ['-XX:+UseParallelGC', '-XX:+PerfDisableSharedMem'] }, true],
  [{ heap: '32g' }, false],
  [{ jvmOptions: ['-Xshare:auto'] }, false],
  [{ jvmOptions: ['-XX:SharedArchiveFile=/own.jsa'] }, false],
  [{ jvmOptions: ['-XX:+AutoCreateSharedArchive'] }, false],
  [{ jvmOptions: ['-XX:AOTCache=/own.aot'] }, false],
  [{ jvmOptions: ['-javaagent:/opt/tracing.jar'] }, false],
  [{ jvmOptions: ['-XX:+UseZGC'] }, false],
])('a broker with %j uses it: %s', (settings, expected) => {
  expect(brokerWith(settings).script.includes('/cds.sh options ')).toBe(expected);
});

it('needs no restart and adds no option to a trial of Java, unlike another heap', () => {
  const { broker, script } = brokerWith({});
  const earlier = brokerWith({ jvmOptions: ['-Xshare:auto'] }).script.replace('  -Xshare:auto \\\n', '');
  const path = broker.layout.service.run;
  const host = freshHost(HOST, { files: { [path]: fileOf(earlier, 0o755) } });
  expect([script, brokerWith({ heap: '3g' }).script].map((text) => isEquivalentChange({ path, text }, broker, host))).toEqual([
    true,
    false,
  ]);
  expect(scriptedJavaOf(fileOf(script, 0o755))).toEqual(scriptedJavaOf(fileOf(earlier, 0o755)));
});
