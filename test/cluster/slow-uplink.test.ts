// With a slow uplink, the software is uploaded once if the hosts can SSH to each other, and once per host otherwise.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';

const HOSTS = [1, 2, 3];
/** Prints the user's SSH files, which fams-ops must never change. */
const SSH_FILES = 'mkdir -p ~/.ssh && cd ~/.ssh && for file in *; do echo "$file"; cat "$file"; done';

const options: ClusterOptions = {
  hosts: HOSTS.length,
  inventory: { zookeeper: { heap: '128m' }, kafka: { heap: '256m' } },
  deploy: 'nothing',
};

describeCluster('a slow uplink', options, ({ bed, fams, faults }) => {
  const sshFiles = (): Promise<readonly string[]> => Promise.all(HOSTS.map((host) => faults.run(host, ['sh', '-c', SSH_FILES])));
  /** Returns the bytes sent by the operator's machine. Traffic between hosts bypasses its interface. */
  const sentBytes = async (): Promise<number> => {
    const { stdout } = await bed.operator(['ip', '-s', '-j', 'link', 'show', 'br0']);
    const [{ stats64 }] = JSON.parse(stdout) as [{ readonly stats64: { readonly tx: { readonly bytes: number } } }];
    return stats64.tx.bytes;
  };
  interface Upload {
    readonly what: string;
    readonly total: number;
  }
  /** Reads the archive transfers from the progress events in the latest journal. */
  const uploads = (): readonly Upload[] => {
    const runs = join(bed.home, '.local', 'state', 'fams-ops', 'fams', 'runs');
    const last = readdirSync(runs).toSorted().at(-1) ?? '';
    const events = readFileSync(join(runs, last), 'utf8').trim().split('\n');
    const sent = events.map((line) => JSON.parse(line) as Upload & { readonly kind: string; readonly host: string });
    return [...new Map(sent.filter(({ kind }) => kind === 'bytes').map((event) => [`${event.host} ${event.what}`, event])).values()];
  };
  /** Returns how many times the archive crossed the uplink, and the transfer labels shown to the user. */
  const provision = async (): Promise<{ readonly copies: number; readonly ways: readonly string[] }> => {
    const [files, before] = [await sshFiles(), await sentBytes()];
    await fams.succeed('provision');
    const bytes = (await sentBytes()) - before;
    expect(await sshFiles()).toEqual(files);
    const transfers = uploads();
    return { copies: bytes / (transfers[0]?.total ?? 0), ways: transfers.map(({ what }) => what.replace(/^\S+/, 'kafka')).toSorted() };
  };

  beforeAll(async () => {
    expect(await bed.operator('tc qdisc add dev br0 root tbf rate 20mbit burst 32k latency 500ms'.split(' '))).toMatchObject({ code: 0 });
  });

  it('uploads one copy per host if the hosts cannot SSH to each other', async () => {
    const { copies, ways: labels } = await provision();
    expect(copies).toBeGreaterThan(3);
    expect(copies).toBeLessThan(3.5);
    expect(labels).toEqual(['kafka', 'kafka', 'kafka']);
  });

  it('uploads one copy if they can, and shows the source of the other copies', async () => {
    await fams.succeed('destroy', '--confirm', 'fams', '--data');
    const key = join(bed.dir, 'op', 'between');
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
    const files = { id_ed25519: key, authorized_keys: `${key}.pub`, known_hosts: bed.knownHostsFile };
    for (const host of HOSTS)
      for (const [name, file] of Object.entries(files)) {
        const append = ['sh', '-c', 'umask 077 && cat >>"$HOME/.ssh/$1"', 'sh', name];
        expect(await bed.user(host, append, { input: readFileSync(file) })).toMatchObject({ code: 0 });
      }
    const { copies, ways: labels } = await provision();
    expect(copies).toBeGreaterThan(1);
    expect(copies).toBeLessThan(1.5);
    expect(labels).toEqual([
      'kafka',
      ...Array.from({ length: 2 }, () => expect.stringMatching(/^kafka from 192\.168\.1\.[123]$/) as string),
    ]);
  });
});
