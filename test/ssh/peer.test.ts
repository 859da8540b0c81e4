// Host-to-host file transfer with the host's own OpenSSH client, in each supported shell.
// @module-tag linux
// @module-tag ssh
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { fetchFromPeer, measurePeerSpeed, type PeerHost } from '../../src/hosts/session/peer.js';
import type { FileUploadOptions } from '../../src/model/session.js';
import { startSshServer, type ServerOptions, type TestServer } from '../support/fakes/ssh-server.js';
import { SHELLS, TestHost } from '../support/fakes/test-shells.js';
import { waitUntil } from '../support/runner/wait-until.js';

const OPENSSH = '/usr/bin/ssh';
const BYTES = randomBytes(3_000_000);
const sha256 = createHash('sha256').update(BYTES).digest('hex');
const shortDeadline = { deadlineMs: 10_000 };

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const stop of cleanups.splice(0).reverse()) await stop();
});

describe.skipIf(!existsSync(OPENSSH)).each(SHELLS)('a host with %s', (shell) => {
  interface Pair {
    readonly host: TestHost;
    readonly server: TestServer;
    readonly peer: PeerHost;
    readonly file: string;
    readonly to: string;
    readonly knownHosts: string;
    readonly fetch: (options?: Partial<FileUploadOptions>) => Promise<boolean>;
  }
  /** The host's ssh uses a test configuration, so it sees none of the developer's keys or known hosts. */
  async function pair(options: ServerOptions & { readonly unknown?: boolean } = {}): Promise<Pair> {
    const server = await startSshServer(options);
    const host = new TestHost(shell);
    cleanups.push(
      () => host.remove(),
      () => server.stop(),
    );
    const write = (name: string, text: string | Buffer, mode = 0o600): string => {
      const path = join(host.dir, name);
      writeFileSync(path, text, { mode });
      return path;
    };
    const knownHosts = write('known_hosts', options.unknown === true ? '' : `${server.hostKeyLine}\n`);
    const config = [
      `IdentityFile ${write('key', server.clientKey)}`,
      `UserKnownHostsFile ${knownHosts}`,
      'IdentitiesOnly yes',
      'User fams',
    ];
    write('fakes/ssh', `#!/bin/sh\nexec ${OPENSSH} -F '${write('config', config.join('\n'))}' "$@"\n`, 0o755);
    const peer = { host: 'h2', address: '127.0.0.1', port: server.port };
    const file = write("it's $(an) archive", BYTES);
    const to = join(host.home, 'target');
    const fetch = (more: Partial<FileUploadOptions> = {}): Promise<boolean> =>
      fetchFromPeer(peer, host.session(), { file, bytes: BYTES.length, to }, { sha256, mode: 0o640, ...shortDeadline, ...more });
    return { host, server, peer, file, to, knownHosts, fetch };
  }

  it("fetches the file intact, ignoring the output of the peer's login profile", async () => {
    const { server, to, host, fetch } = await pair({ profile: 'printf "Welcome\\nto h2"' });
    expect(await fetch()).toBe(true);
    expect(readFileSync(to).equals(BYTES)).toBe(true);
    expect((statSync(to).mode & 0o777).toString(8)).toBe('640');
    expect(readdirSync(host.home)).toEqual(['target']);
    expect(server.commands).toEqual(['echo fams-ops-ready; exec /bin/sh']);
  });

  it('keeps the target and leaves no temporary file on a checksum mismatch', async () => {
    const { to, host, fetch } = await pair();
    writeFileSync(to, 'old');
    expect(await fetch({ sha256: 'x' })).toBe(false);
    expect(readFileSync(to, 'utf8')).toBe('old');
    expect(readdirSync(host.home)).toEqual(['target']);
  });

  it('measures the bandwidth to the peer', async () => {
    const { peer, host } = await pair();
    expect(await measurePeerSpeed(peer, host.session(), shortDeadline)).toBeGreaterThan(1000);
  });

  it('rejects an unknown host key without prompting', async () => {
    const { peer, host, knownHosts, fetch, server } = await pair({ unknown: true });
    expect([await measurePeerSpeed(peer, host.session(), shortDeadline), await fetch()]).toEqual([null, false]);
    expect([readFileSync(knownHosts, 'utf8'), server.logins]).toEqual(['', []]);
  });

  it('reports no bandwidth if the login fails or times out', async () => {
    const denied = await pair({ onLogin: (attempt) => attempt.reject(['publickey', 'password']) });
    expect(await measurePeerSpeed(denied.peer, denied.host.session(), shortDeadline)).toBeNull();
    const silent = await pair({ hangsAtLogin: true });
    expect(await measurePeerSpeed(silent.peer, silent.host.session(), { deadlineMs: 500 })).toBeNull();
  });

  it('times out without progress, and leaves no file or process', async () => {
    const { server, host, fetch } = await pair({ profile: 'sleep 300' });
    const fetching = fetch({ deadlineMs: 4000 });
    await waitUntil('the login', 30_000, () => Promise.resolve(server.commands.length > 0 || 'none'));
    expect(readdirSync(host.home)).toHaveLength(1);
    expect(await fetching).toBe(false);
    await waitUntil('an empty home', 30_000, () => Promise.resolve(readdirSync(host.home).length === 0 || 'a partial file'));
    await waitUntil('the processes to exit', 30_000, () => Promise.resolve(processesWith(host.dir).length === 0 || 'some'));
  });
});

/** Returns the command lines that contain the directory. */
function processesWith(dir: string): readonly string[] {
  return readdirSync('/proc').flatMap((pid) => {
    try {
      const line = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
      return line.includes(dir) ? [line] : [];
    } catch {
      return [];
    }
  });
}
