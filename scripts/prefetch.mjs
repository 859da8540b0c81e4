// Fills Maven's local repository for the first `npm run demo`, while npm installs. It has no dependencies, because they are not there yet.
// It checks nothing and may fail: the commands that use the jars verify them, and download what is missing.
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const DEADLINE_MS = 600_000;

function maven(cwd, ...args) {
  // Short runs spend most of their CPU time in the optimising compiler.
  const env = { ...process.env, MAVEN_OPTS: `-XX:TieredStopAtLevel=1 ${process.env.MAVEN_OPTS ?? ''}` };
  const child = spawn('mvn', ['-B', '-q', '--strict-checksums', ...args], { cwd, env, stdio: 'ignore', timeout: DEADLINE_MS });
  return new Promise((resolve) => child.once('error', resolve).once('close', resolve));
}

/** As dependencies without their own, which Maven downloads several at a time. */
function fetchLocked(dir, locks) {
  const tags = (values) =>
    Object.entries(values)
      .flatMap(([tag, value]) => (value === undefined ? [] : `<${tag}>${value}</${tag}>`))
      .join('');
  const exclusions = `<exclusion>${tags({ groupId: '*', artifactId: '*' })}</exclusion>`;
  const jars = new Map(locks.flatMap((lock) => lock.jars).map((jar) => [`${jar.group}:${jar.artifact}:${jar.classifier}`, jar]));
  const dependencies = [...jars.values()].map(({ group, artifact, version, classifier, type }) =>
    tags({ dependency: tags({ groupId: group, artifactId: artifact, version, classifier, type, exclusions }) }),
  );
  mkdirSync(dir);
  const project = { modelVersion: '4.0.0', groupId: 'fams-ops', artifactId: 'prefetch', version: 1, dependencies: dependencies.join('') };
  writeFileSync(join(dir, 'pom.xml'), tags({ project: tags(project) }));
  return maven(dir, `${locks[0].plugin}:resolve`);
}

export async function prefetchDemo() {
  const work = mkdtempSync(join(tmpdir(), 'fams-ops-prefetch-'));
  const lock = (name) => JSON.parse(readFileSync(join(root, 'templates/bundle', `${name}.lock.json`), 'utf8'));
  cpSync(join(root, 'jobs/spark-1.3/pom.xml'), join(work, 'jobs/pom.xml'));
  await Promise.all([
    // Without sources, this only downloads the plugins and the dependencies.
    maven(join(work, 'jobs'), '-Dmaven.test.skip=true', 'package'),
    fetchLocked(join(work, 'bundles'), [lock('kafka/kafka_2.10-0.8.2.1'), lock('spark/spark-1.3.1')]),
  ]);
  rmSync(work, { recursive: true, force: true });
}
