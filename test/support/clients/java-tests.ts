// Runs the Java unit tests of the jobs with Maven and collects their results.
import { spawn } from 'node:child_process';
import { cp, mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { JavaModule } from '../../../src/bundle/jobs-jar.js';

const JOBS = fileURLToPath(new URL('../../../jobs/', import.meta.url));
const DEADLINE_MS = 600_000;
const COMPILER_WARNING = /(?<=^\[WARNING\] ).*\.java:.*/gm;

interface JavaTest {
  /** `FenceTest.aFencedCalculatorCannotCommit` */
  readonly name: string;
  readonly skipped: boolean;
  /** Failure output; null if the test passed. */
  readonly failure: string | null;
}

export interface JavaRun {
  /** False if Maven is not installed. */
  readonly started: boolean;
  readonly code: number | null;
  readonly tests: readonly JavaTest[];
  /** The compiler's warnings: `/PATH/Fence.java:[18,5] MESSAGE`. */
  readonly warnings: readonly string[];
  /** The tail of Maven's output. */
  readonly said: string;
}

/** Runs in a temporary copy, because the jar may be built concurrently. */
export async function runJavaTests(module: JavaModule): Promise<JavaRun> {
  const dir = await mkdtemp(join(tmpdir(), 'fams-jobs-'));
  try {
    for (const part of ['common/src', `${module}/pom.xml`, `${module}/src`])
      await cp(join(JOBS, part), join(dir, part), { recursive: true });
    // Failures are reported per test. Temporary files are removed with the directory.
    const { code, said: output } = await maven(
      ['-B', '-Dmaven.test.failure.ignore=true', `-DargLine=-Djava.io.tmpdir=${dir}`, 'test'],
      join(dir, module),
    );
    return {
      started: code !== null || !output.includes('ENOENT'),
      code,
      tests: await reports(join(dir, module, 'target', 'surefire-reports')),
      warnings: output.match(COMPILER_WARNING) ?? [],
      said: output.slice(-5000),
    };
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

function maven(args: readonly string[], cwd: string): Promise<{ readonly code: number | null; readonly said: string }> {
  const child = spawn('mvn', args, { cwd, stdio: ['ignore', 'pipe', 'pipe'], timeout: DEADLINE_MS });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (output += text));
  return new Promise((resolve) => {
    child.once('error', (error) => {
      resolve({ code: null, said: error.message });
    });
    child.once('close', (code) => {
      resolve({ code, said: output });
    });
  });
}

async function reports(dir: string): Promise<readonly JavaTest[]> {
  const names = await readdir(dir).catch(() => []);
  const files = names.filter((name) => /^TEST-.*\.xml$/.test(name)).toSorted();
  return (await Promise.all(files.map((name) => readFile(join(dir, name), 'utf8')))).flatMap(testsOf);
}

const CASE = /<testcase name="([^"]*)" classname="([^"]*)"[^>]*?(?:\/>|>([\s\S]*?)<\/testcase>)/g;

function testsOf(report: string): readonly JavaTest[] {
  return [...report.matchAll(CASE)].map(([, name = '', type = '', inside = '']) => ({
    name: `${type.split('.').at(-1) ?? type}.${name}`,
    skipped: inside.includes('<skipped'),
    failure: /<(?:failure|error)\b[^>]*>([\s\S]*?)<\/(?:failure|error)>/.exec(inside)?.[1] ?? null,
  }));
}
