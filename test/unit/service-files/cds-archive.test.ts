// The CDS archive of a small program, under the real supervisor and this machine's JVM, which logs where each class came from.
// @module-tag linux
// @module-tag javac
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findInPath } from '../../../scripts/tools.mjs';
import { readTemplate } from '../../../src/service-files/formats/templates.js';
import { isAlive, terminate, TestService } from '../../support/fakes/test-service.js';
import { SHELLS, type ShellName } from '../../support/fakes/test-shells.js';

const POLL = { timeout: 120_000 };
const FROM_ARCHIVE = 'shared objects file';
const FROM_JAR = 'file:';

class Program extends TestService {
  readonly javaHome = join(realpathSync(findInPath('javac') ?? ''), '../..');
  private readonly jar = join(this.host.home, 'main.jar');

  /** @param limits replace those of cds.sh */
  constructor(shell: ShellName, limits: Readonly<Record<string, number>> = {}) {
    super(shell);
    onTestFinished(() => this.remove());
    // The warm-up ends once the program runs, however long that takes.
    const script = Object.entries({ min_disk_kib: 0, min_memory_kib: 0, growth: 50, ...limits }).reduce(
      (text, [name, value]) => text.replace(new RegExp(`^${name}=\\d+`, 'm'), `${name}=${value}`),
      readTemplate('service/cds.sh').replace('[ "$elapsed" -lt "$warm_up" ]', '! grep -q ready "$base/log/kafka.out"'),
    );
    writeFileSync(join(this.base, 'bin/cds.sh'), script);
    // Debian builds its BusyBox without cksum.
    writeFileSync(join(this.host.fakes, 'cksum'), `#!/bin/sh\nexec ${findInPath('cksum') ?? ''}\n`, { mode: 0o755 });
    // At a low priority, the other tests would starve the dump.
    writeFileSync(join(this.host.fakes, 'nice'), '#!/bin/sh\nshift 2\nexec "$@"\n', { mode: 0o755 });
    this.install('one');
    this.runsOn(this.javaHome);
  }

  /** Every edition has the same size and modification time. */
  install(edition: string): void {
    const cwd = this.host.home;
    const body = `new java.util.ArrayDeque<String>(java.util.List.of("ready ${edition}")).forEach(System.out::println); Thread.sleep(999999);`;
    writeFileSync(join(cwd, 'Main.java'), `class Main { public static void main(String[] a) throws Exception { ${body} } }`);
    execFileSync('javac', ['-J-XX:TieredStopAtLevel=1', 'Main.java'], { cwd });
    execFileSync('jar', ['c0Mf', this.jar, 'Main.class'], { cwd });
    utimesSync(this.jar, 1e9, 1e9);
  }

  runsOn(javaHome: string): void {
    this.runs(`export JAVA_HOME=${javaHome}
      set -- $(sh ${this.base}/bin/cds.sh options ${this.base} kafka main ${this.jar})
      exec "$JAVA_HOME/bin/java" "$@" -Xlog:class+load -cp ${this.jar} Main`);
  }

  /** Another Java, which runs these lines before it starts the real one. */
  runsOnWrapper(lines: string): void {
    const home = join(this.host.dir, 'wrapper');
    for (const dir of ['bin', 'lib/server']) mkdirSync(join(home, dir), { recursive: true });
    for (const file of ['lib/modules', 'lib/server/libjvm.so']) writeFileSync(join(home, file), '');
    writeFileSync(join(home, 'bin/java'), `#!/bin/sh\n${lines}\nexec ${this.javaHome}/bin/java "$@"\n`, { mode: 0o755 });
    this.runsOn(home);
  }

  files(pattern: RegExp): readonly string[] {
    const dir = join(this.base, 'tmp/cds');
    return readdirSync(dir, { recursive: true, encoding: 'utf8' }).flatMap((name) => (pattern.test(name) ? [join(dir, name)] : []));
  }

  /** @returns the source of the main class, once any dump has ended */
  async restart(): Promise<string | undefined> {
    await this.call('stop', '60');
    rmSync(join(this.base, 'log/kafka.out'), { force: true });
    await this.call('start');
    await expect.poll(() => this.out, POLL).toContain('ready');
    await expect.poll(() => execFileSync('ps', ['-eww', '-o', 'args'], { encoding: 'utf8' }), POLL).not.toContain(`dump ${this.base}`);
    return / Main source: (shared objects file|file:)/.exec(this.out)?.[1];
  }
}

const DAMAGES: readonly ((archive: string) => void)[] = [
  (archive) => rmSync(archive),
  (archive) => truncateSync(archive, 100_000),
  (archive) => writeFileSync(archive, readFileSync(archive).fill(0, 100_000, 900_000)),
];

describe.each(SHELLS)('cds.sh in %s', { timeout: 600_000 }, (shell) => {
  it('writes an archive for the next start, and another if it is missing or damaged', async () => {
    const program = new Program(shell);
    expect([await program.restart(), await program.restart()]).toEqual([FROM_JAR, FROM_ARCHIVE]);
    for (const damage of DAMAGES) {
      const [archive = ''] = program.files(/\.jsa$/);
      await program.call('stop', '60');
      execFileSync('chmod', ['u+w', archive]);
      damage(archive);
      expect([await program.restart(), program.text('restarts'), await program.restart()]).toEqual([FROM_JAR, '0\n', FROM_ARCHIVE]);
    }
  });

  it('drops the archive of an earlier jar or another Java', async () => {
    const program = new Program(shell);
    await program.restart();
    program.install('two');
    expect([await program.restart(), program.out.includes('ready two')]).toEqual([FROM_JAR, true]);
    program.runsOnWrapper('');
    expect([await program.restart(), await program.restart(), program.files(/\.jsa$/).length]).toEqual([FROM_JAR, FROM_ARCHIVE, 1]);
  });

  it.each([
    ['refuses the options', 'case $* in *DumpLoadedClassList*) exit 1 ;; esac'],
    ['cannot dump', 'case $* in *-Xshare:dump*) exit 1 ;; esac'],
  ])('starts the service on a JVM that %s', async (_, lines) => {
    const program = new Program(shell);
    program.runsOnWrapper(lines);
    expect([await program.restart(), await program.restart(), program.files(/new\./)]).toEqual([FROM_JAR, FROM_JAR, []]);
  });

  it('uses no archive again on which the JVM has crashed', async () => {
    const program = new Program(shell);
    program.runsOnWrapper('case $* in *archive.jsa*) exit 134 ;; esac');
    for (let start = 0; start < 3; start += 1) expect(await program.restart()).toBe(FROM_JAR);
    expect(program.text('events').match(/status 134/g)).toHaveLength(1);
  });

  it.each(['min_disk_kib', 'min_memory_kib'])('writes no archive below %s', async (limit) => {
    const program = new Program(shell, { [limit]: 1e12 });
    expect([await program.restart(), program.files(/\.jsa$/)]).toEqual([FROM_JAR, []]);
  });

  it.each(['a stop', 'the end of the supervisor'])('ends a dump that hangs at %s', async (event) => {
    const program = new Program(shell);
    const pidFile = join(program.host.dir, 'dump.pid');
    program.runsOnWrapper(`case $* in *-Xshare:dump*) echo $$ >${pidFile}.new; mv ${pidFile}.new ${pidFile}; exec sleep 999 ;; esac`);
    await program.call('start');
    await expect.poll(() => existsSync(pidFile), POLL).toBe(true);
    if (event === 'a stop') {
      expect((await program.call('stop', '60')).code).toBe(0);
    } else {
      await terminate(program.pid('pid'), 'SIGKILL');
      await expect.poll(() => program.pid('cds.pid'), POLL).toBeUndefined();
    }
    expect([isAlive(Number(readFileSync(pidFile, 'utf8'))), program.files(/new\./)]).toEqual([false, []]);
  });
});
