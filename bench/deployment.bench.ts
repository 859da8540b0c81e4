// One changed line in a large project, against a project of one file, and against rsync and a start by hand.
import { randomBytes } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { writeBesideInventory } from '../test/support/applications/totals.js';
import { describeCluster } from '../test/support/bed/cluster-fixture.js';
import { printFigures, runInterleaved, type Contender } from './figures.js';

const ROUNDS = Number(process.env['FAMS_OPS_BENCH_ROUNDS'] ?? 3);
/** In multiples of 20,000 files and 100 MB. */
const SCALES = (process.env['FAMS_OPS_BENCH_SCALES'] ?? '1,10').split(',').map(Number);
const PROJECTS = [0, ...SCALES].map((scale, i) => ({ scale, name: `api${scale}`, port: 3000 + i }));
const SERVER =
  'import http.server, sys\nhttp.server.HTTPServer(("", int(sys.argv[1])), http.server.BaseHTTPRequestHandler).serve_forever()\n';
const RSYNC_DIR = '/home/fams/rsync';
const START = `python3 "$1/api.py" 4000 & until (: </dev/tcp/127.0.0.1/4000) 2>/dev/null; do sleep 0.02; done; kill $!`;

describeCluster(
  'a deployment',
  { hosts: 1, rootfs: 'python', jvm: 'untuned', inventory: { streaming: false } },
  ({ bed, fams, faults }) => {
    const pathOf = (name: string): string => join(dirname(fams.inventory), name);
    const receivedBytes = async (): Promise<number> => Number(/eth0: *(\d+)/.exec(await faults.run(1, ['cat', '/proc/net/dev']))?.[1]);

    function write({ name, scale }: (typeof PROJECTS)[number]): void {
      writeBesideInventory(fams, `${name}/api.py`, SERVER);
      for (let i = 0; i < 20_000 * scale; i += 1)
        writeBesideInventory(fams, `${name}/lib/${Math.floor(i / 20)}/${i}.js`, randomBytes(750).toString('base64'));
      for (let i = 0; i < 80 * scale; i += 1) appendFileSync(pathOf(`${name}/model.bin`), randomBytes(1e6));
    }

    /** The hosts have no rsync, so they get this machine's, with its libraries. */
    async function installRsync(): Promise<void> {
      const pack = 'tar -ch --transform "s|.*/||" $(command -v rsync) $(ldd $(command -v rsync) | grep -o "/[^ ]*") 2>/dev/null';
      const { stdout } = await execa('sh', ['-c', pack], { encoding: 'buffer', stripFinalNewline: false });
      await bed.user(1, ['sh', '-c', 'mkdir "$1" && tar -x -C "$1" && rm "$1"/libc.so*', 'sh', RSYNC_DIR], { input: stdout });
    }

    async function rsyncAndStart(name: string): Promise<void> {
      const [ssh, to] = [
        ['ssh', '-i', bed.keyFile, '-oStrictHostKeyChecking=no', '-oUserKnownHostsFile=/dev/null'],
        `fams@${bed.address(1)}`,
      ];
      const remote = `--rsync-path=LD_LIBRARY_PATH=${RSYNC_DIR} ${RSYNC_DIR}/rsync`;
      expect(await bed.operator(['rsync', '-a', '--delete', '-e', ssh.join(' '), remote, pathOf(name), `${to}:`])).toMatchObject({
        code: 0,
      });
      await bed.operator([...ssh, to, 'bash', '-s', name], { input: START });
    }

    const afterEdit = (title: string, name: string, deploy: () => Promise<unknown>): Contender => ({
      name: title,
      run: async () => {
        appendFileSync(pathOf(`${name}/api.py`), '# edited\n');
        const [bytes, began] = [await receivedBytes(), performance.now()];
        await deploy();
        const ms = performance.now() - began;
        console.log(`  ${title}: ${(((await receivedBytes()) - bytes) / 1e6).toFixed(2)} MB sent`);
        return ms;
      },
    });

    it('of one changed line', async () => {
      for (const project of PROJECTS) write(project);
      const applications = PROJECTS.map(({ name, port }) => ({
        ...{ name, type: 'command' as const, file: name, command: ['python3', 'api.py', String(port)] },
        ready: { port },
      }));
      await fams.writeInventory({ applications });
      await Promise.all([fams.succeed('launch'), installRsync()]);
      for (const { name } of PROJECTS.slice(1)) await rsyncAndStart(name);
      const contenders = PROJECTS.flatMap(({ name, scale }) => {
        const size = scale === 0 ? 'one file' : `${20_000 * scale} files and ${100 * scale} MB`;
        const launch = afterEdit(`launch, ${size}`, name, () => fams.succeed('launch', name));
        return scale === 0 ? [launch] : [launch, afterEdit(`rsync and a start, ${size}`, name, () => rsyncAndStart(name))];
      });
      printFigures('Until the new version is ready', await runInterleaved(contenders, ROUNDS));
    });
  },
);
