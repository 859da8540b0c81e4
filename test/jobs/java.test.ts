// Runs the Java unit tests of the jobs and reports each one as a vitest test.
// @module-tag mvn
// @module-tag javac
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runJavaTests, type JavaRun } from '../support/clients/java-tests.js';

/** Files that predate the test for warnings and have some. Add no new ones. */
const MAY_WARN = ['common/src/main/java/fams/streaming/BaseApplication.java', 'common/src/test/java/fams/streaming/SnapshotTest.java'];

// Run sequentially, because two Maven processes would wait for each other's locks.
const runs: readonly (readonly [name: string, folders: readonly string[], run: JavaRun])[] = [
  // The tests of the shared code run with this module.
  ['Spark 1.3', ['common', 'spark-1.3'], await runJavaTests('spark-1.3')],
  ['Spark 4', ['spark-4'], await runJavaTests('spark-4')],
  ['Kafka Connect', ['connect'], await runJavaTests('connect')],
  ['OAuth', ['oauth'], await runJavaTests('oauth')],
  ["the brokers' hosts", ['broker'], await runJavaTests('broker')],
];

describe.each(runs)('the Java jobs for %s', (_module, folders, { started, code, tests, warnings, said }) => {
  it.skipIf(!started)(`build with Maven, which runs every test${started ? '' : `: Maven did not start (${said})`}`, () => {
    expect(code, said).toBe(0);
    expect(tests.length, said).toBe(folders.flatMap(testAnnotationsIn).length);
    expect(tests.filter(({ skipped }) => skipped)).toEqual([]);
  });

  // The POMs have no -Werror, because users compile these modules with their own JDK.
  it.skipIf(!started)('compile without warnings', () => {
    expect(warnings.filter((warning) => !MAY_WARN.some((file) => warning.includes(`/${file}:`)))).toEqual([]);
  });

  it.each(tests.map((test) => [test.name, test] as const))('%s', (_name, { failure }) => {
    expect(failure).toBeNull();
  });
});

function testAnnotationsIn(folder: string): readonly string[] {
  const sources = new URL(`../../jobs/${folder}/src/test/java/`, import.meta.url);
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.java'));
  return files.flatMap((file) => readFileSync(new URL(file, sources), 'utf8').match(/^ {2}@Test\b/gm) ?? []);
}
