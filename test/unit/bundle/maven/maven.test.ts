// Recovery from a corrupt local Maven repository, and detection of captive portals.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isHtml, suggestsCorruptMavenRepo, findHtmlArtifact } from '../../../../src/bundle/maven/local-repository.js';
import type { BundleLockFile } from '../../../../src/bundle/lock.js';
import { fetchJars, runMaven } from '../../../../src/bundle/maven/maven.js';
import { scratch } from '../archives.js';
import { failure, fakeMaven } from '../obtain-helpers.js';

const GOOD = 'a jar';
const PAGE = '<!DOCTYPE html><html>Sign in</html>';
const LOCK: BundleLockFile = {
  version: '1',
  plugin: 'org.apache.maven.plugins:maven-dependency-plugin:3.6.1',
  jars: [
    {
      group: 'g',
      artifact: 'a',
      version: '1',
      file: 'a-1.jar',
      sha256: '',
      bytes: 5,
    },
  ],
};

/** Installs a fake Maven that runs the first script with the user's local repository and the second with an empty one. */
function maven(withUserRepository: string, withEmptyRepository: string): { readonly runs: () => readonly string[] } {
  const log = join(scratch(), 'runs');
  fakeMaven(`echo "$*" >> '${log}'\ncase "$*" in *maven.repo.local=*) ${withEmptyRepository} ;; *) ${withUserRepository} ;; esac`);
  return { runs: () => (existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : []) };
}

const write = (text: string): string => `[ -e a-1.jar ] || printf '%s' '${text}' > a-1.jar`;
const fail = (why: string): string => `{ echo '[ERROR] ${why}'; exit 1; }`;
const options = (messages: string[] = []) => ({
  purpose: 'fetch the jars',
  workaround: 'Or else.',
  progress: (text: string) => messages.push(text),
});
const locked = (): BundleLockFile => {
  const sha256 = createHash('sha256').update(GOOD).digest('hex');
  return { ...LOCK, jars: LOCK.jars.map((jar) => ({ ...jar, sha256 })) };
};

describe('the local Maven repository', () => {
  it.each([
    ['an HTML page instead of a jar', write(PAGE)],
    ['a jar that does not match the lock file', write('another jar')],
    ['an HTML page instead of a POM', fail('Failed to read artifact descriptor for x:jar:1: modelVersion is missing')],
    ['a cached not-found result', fail('x:jar:1 was not found in http://127.0.0.1/ during a previous attempt')],
  ])('is bypassed with an empty repository if it contains %s', async (_what, withUserRepository) => {
    const { runs } = maven(withUserRepository, write(GOOD));
    const [dir, messages] = [scratch(), [] as string[]];
    await fetchJars(locked(), dir, options(messages));
    expect(readFileSync(join(dir, 'a-1.jar'), 'utf8')).toBe(GOOD);
    expect(runs()).toHaveLength(2);
    expect(runs()[0]).toContain('--strict-checksums');
    expect(runs()[1]).toContain(`-Dmaven.repo.local=${dir}/`);
    expect(messages.join()).toContain('empty repository');
  });

  it('is still used if the remote repository has no checksums', async () => {
    const { runs } = maven(
      `case "$*" in *--strict*) ${fail('Checksum validation failed, no checksums available')} ;; *) ${write(GOOD)} ;; esac`,
      'exit 9',
    );
    await fetchJars(locked(), scratch(), options());
    expect(runs().filter((run) => run.includes('repo.local'))).toEqual([]);
  });

  it.each([
    'Could not transfer artifact x from/to central: Connect to 127.0.0.1:1 failed: Connection refused',
    'Could not transfer artifact x: authentication failed, status: 401 Unauthorized',
    'COMPILATION ERROR : Job.java: cannot find symbol',
  ])('is not bypassed after: %s', async (why) => {
    const { runs } = maven(fail(why), write(GOOD));
    expect((await failure(fetchJars(locked(), scratch(), options()))).message).toContain(why.slice(0, 20));
    expect(runs()).toHaveLength(1);
  });

  it('is bypassed if the compiler cannot read a jar', () => {
    expect(suggestsCorruptMavenRepo(['COMPILATION ERROR', 'error reading /m2/x.jar; zip END header not found'])).toBe(true);
  });
});

it('reports the number and size of the downloads', async () => {
  const sizes = ['700 B at 2 kB/s', '12 kB at 80 kB/s', '7.1 MB at 9.0 MB/s'];
  const lines = sizes.map((size) => `echo '[INFO] Downloaded from central: http://127.0.0.1/a.jar (${size})'`);
  fakeMaven([`echo '[INFO] Downloading from central: http://127.0.0.1/a.jar'`, ...lines].join('\n'));
  const details: string[] = [];
  await runMaven(['package'], scratch(), { ...options(), detail: (text) => details.push(text) });
  expect(details).toEqual(['1 file, 0.0 MB', '2 files, 0.0 MB', '3 files, 7.1 MB'].map((total) => `Maven has downloaded ${total}`));
});

describe('an HTML page that the retry downloads again', () => {
  it('is reported with its likely cause', async () => {
    maven(write(PAGE), write(PAGE));
    const { code, message, todo } = await failure(fetchJars(locked(), scratch(), options()));
    expect(code).toBe('BUNDLE_MISSING');
    expect(message).toBe(
      'Received an HTML page instead of a-1.jar: a captive portal or proxy is intercepting requests to the Maven repository',
    );
    expect(todo.join('\n')).toContain('settings.xml');
  });

  it('is found in the repository if Maven fails with an unspecific error', async () => {
    const put = `dir=\${*##*repo.local=}; mkdir -p "$dir/x"; echo '${PAGE}' > "$dir/x/p-1.pom"; ${fail('4 problems')}`;
    maven(fail('4 problems'), put);
    expect((await failure(runMaven(['package'], scratch(), options()))).message).toContain('instead of p-1.pom');
  });

  it('is distinguished from jars and POMs', async () => {
    expect([PAGE, '\n <HTML lang="en">', '\uFEFF<html>'].map((text) => isHtml(Buffer.from(text)))).toEqual([true, true, true]);
    expect(['PK\u0003\u0004', '<?xml version="1.0"?><project/>', '<project>', ''].map((text) => isHtml(Buffer.from(text)))).toEqual([
      false,
      false,
      false,
      false,
    ]);
    expect(await findHtmlArtifact('/nowhere')).toBeNull();
  });
});

it('real Maven caches nothing from a mirror that answers every request with an HTML page', async () => {
  const server = createServer((_request, response) => response.writeHead(200, { 'content-type': 'text/html' }).end(PAGE));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const before = process.env['MAVEN_OPTS'];
  onTestFinished(() => {
    if (before === undefined) delete process.env['MAVEN_OPTS'];
    else process.env['MAVEN_OPTS'] = before;
    server.close();
  });
  const home = scratch();
  mkdirSync(join(home, '.m2'));
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  writeFileSync(
    join(home, '.m2/settings.xml'),
    `<settings><mirrors><mirror><id>m</id><mirrorOf>*</mirrorOf><url>${url}</url></mirror></mirrors></settings>`,
  );
  process.env['MAVEN_OPTS'] = `-Duser.home=${home}`;
  const { message } = await failure(fetchJars(locked(), scratch(), options()));
  expect(message).toContain('Received an HTML page instead of maven-dependency-plugin-3.6.1.pom');
  expect(await findHtmlArtifact(join(home, '.m2/repository'))).toBeNull();
});
