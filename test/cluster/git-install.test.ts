// Installs fams-ops from a git URL, as a dependency and globally, from its npm tarball and from its archive. An install from git takes minutes,
// because npm also installs the compiler and the other dev dependencies.
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { LATE_BATCHES, Fams } from '../support/bed/fams.js';
import { findInPath } from '../../scripts/tools.mjs';
import { inventoryText } from '../support/bed/inventory.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { MONITOR_URLS, MonitorObserver } from '../support/monitor/observer.js';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const TIMEOUT_MS = 1_200_000;
/** As in the README: npm 12 refuses a git URL without it. */
const ALLOW_GIT = '--allow-git=all';
const run = promisify(execFile);

/** Null outside a git clone, for example in an unpacked source archive. */
const commit = ((): string | null => {
  try {
    return execFileSync('git', ['rev-parse', 'HEAD'], { cwd: ROOT, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return null;
  }
})();

const needs = commit === null ? ({ ok: false, reason: 'this is no git clone' } as const) : ({ ok: true } as const);

describeCluster('npm install', { hosts: 3, deploy: 'nothing', needs }, ({ bed, fams, kcat }) => {
  const monitor = new MonitorObserver(async () => (await bed.operator(['sh', '-c', `cat ${folder}/state/*/*/state.json`])).stdout);
  let folder: string;
  const url = `git+file://${ROOT.slice(0, -1)}#${commit ?? ''}`;
  // This test may run as an npm script. Remove npm's variables, which a user's shell would not have.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_|^INIT_CWD$|^NODE_ENV$/i.test(name)));
  // scripts/suites.mjs renames this variable. Behind a TLS proxy, npm would otherwise retry every request for a minute.
  env['NODE_EXTRA_CA_CERTS'] ??= env['FAMS_OPS_NPM_CA_CERTS'];

  beforeAll(async () => {
    await monitor.listen(bed);
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'fams-git-')));
    // Keeps node-gyp from downloading Node's headers. The optional addons of ssh2 then fail to build, which must not fail the install.
    env['npm_config_nodedir'] = join(folder, 'no-headers');
  });
  afterAll(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  async function expectWorking(program: string): Promise<void> {
    const cwd = mkdtempSync(join(folder, 'desk-'));
    await run(program, ['init', '192.168.1.1', '192.168.1.2', '192.168.1.3'], { cwd, env });
    const { stdout } = await run(program, ['render', '-o', 'files', '--json'], { cwd, env });
    expect(JSON.parse(stdout)).toMatchObject({ ok: true, cluster: 'fams' });
  }

  /** The loop starts the installed program for each check, backup and request. */
  async function monitorUntilDestroyed(installed: Fams): Promise<void> {
    const directory = mkdtempSync(join(folder, 'backup-'));
    const notify = [{ type: 'webhook', urlEnv: 'HOOK_URL' }];
    const settings = {
      notify,
      heartbeatEnv: 'HEARTBEAT_URL',
      every: '5s',
      wait: { critical: '0s' },
      backup: { directory, reserve: '1MB' },
    };
    appendFileSync(installed.inventory, `monitor: ${JSON.stringify(settings)}\n`);
    installed.env = { ...MONITOR_URLS, XDG_STATE_HOME: join(folder, 'state') };
    monitor.heartbeats = 0;
    const loop = installed.spawn('monitor', 'run');
    loop.stderr.resume();
    // destroy must forget the cluster in the state directory that launch has used, not in the monitor's.
    installed.env = MONITOR_URLS;
    await monitor.waitForJob(directory);
    monitor.take();
    await installed.succeed('destroy', '--data', '--confirm', 'fams');
    await monitor.waitForAlert();
    loop.kill('SIGTERM');
    expect([await once(loop, 'exit'), monitor.heartbeats > 0]).toEqual([[0, null], true]);
    rmSync(join(folder, 'state'), { recursive: true });
    await fams.writeInventory();
  }

  it('installs a working command in a project', { timeout: TIMEOUT_MS }, async () => {
    const project = join(folder, 'project');
    mkdirSync(project);
    writeFileSync(join(project, 'package.json'), '{ "private": true }');
    await run('npm', ['install', ALLOW_GIT, url], { cwd: project, env });
    await expectWorking(join(project, 'node_modules/.bin/fams-ops'));
  });

  async function pack(): Promise<string> {
    const { stdout } = await run('npm', ['pack', '--silent', '--pack-destination', folder], { cwd: ROOT, env });
    return join(folder, stdout.trim().split('\n').at(-1) ?? '');
  }

  it.each(['git', 'tarball'])(
    'installs a global command from %s that provisions, launches and monitors',
    { timeout: TIMEOUT_MS },
    async (source) => {
      const prefix = join(folder, source);
      await run('npm', ['install', '-g', '--prefix', prefix, ...(source === 'git' ? [ALLOW_GIT, url] : [await pack()])], {
        cwd: folder,
        env,
      });
      const program = join(prefix, 'bin/fams-ops');
      await expectWorking(program);
      const installed = new Fams(bed, 'fams', program);
      installed.usesLauncher = true;
      await installed.succeed('provision');
      await kcat.produce('user-behavior-topic', [source]);
      expect(await kcat.consume('user-behavior-topic')).toEqual([source]);
      await installed.succeedDespite(LATE_BATCHES, 'launch');
      await monitorUntilDestroyed(installed);
    },
  );

  it('builds an archive that provisions, launches and monitors without Node, Java, Maven or a cache', { timeout: TIMEOUT_MS }, async () => {
    const archive = (await run('npm', ['run', '--silent', 'archive', '--', '--output', folder], { cwd: ROOT, env })).stdout.trim();
    const home = join(folder, 'any where');
    mkdirSync(join(home, 'tools'), { recursive: true });
    await run('sha256sum', ['-c', `${archive}.sha256`], { cwd: folder });
    await run('tar', ['-xzf', archive, '-C', home, '--strip-components=1']);
    for (const tool of ['readlink', 'mkdir', 'ln']) symlinkSync(findInPath(tool) ?? tool, join(home, 'tools', tool));
    const installed = new Fams(bed, 'fams', '/usr/bin/env');
    const variables = [`PATH=${home}/tools`, `XDG_CACHE_HOME=${home}/cache`];
    const argvOf = installed.argv.bind(installed);
    installed.usesLauncher = true;
    installed.argv = (...args) => argvOf(...variables, join(home, 'bin/fams-ops'), ...args);
    await installed.writeText(inventoryText({ cluster: 'fams', ssh: { identityFile: bed.keyFile }, hosts: [1] }, KAFKA_4.settings));
    await installed.succeed('provision');
    await installed.succeed('verify');
    await installed.succeedDespite(LATE_BATCHES, 'launch');
    await monitorUntilDestroyed(installed);
    await installed.write([1]);
    await installed.succeed('bundle', '--offline');
  });
});
