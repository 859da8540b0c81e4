// The operator's side for SSH tests: a home directory with keys and known hosts, inventory hosts, and prompters.
import { randomUUID } from 'node:crypto';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connectHosts, type SshConnectResult, type SshConnectOptions } from '../../../src/hosts/open-sessions.js';
import type { Host, SshAccess } from '../../../src/model/cluster.js';
import type { Prompter } from '../../../src/model/prompter.js';
import type { HostSession } from '../../../src/model/session.js';
import type { TestServer } from '../fakes/ssh-server.js';
import { findInPath } from '../../../scripts/tools.mjs';

export const nonInteractive: Prompter = {
  interactive: false,
  confirm: () => Promise.resolve(true),
  secret: () => Promise.resolve(undefined),
  text: () => Promise.resolve(undefined),
};

/** An interactive prompter that gives the same answer after a delay and records the questions. */
export function answering(answer: string, ms = 0): Prompter & { readonly asked: string[] } {
  const asked: string[] = [];
  const reply = (question: string): Promise<string> => {
    asked.push(question);
    return sleep(ms, answer);
  };
  return { interactive: true, asked, confirm: () => Promise.resolve(true), secret: reply, text: reply };
}

/** An interactive prompter that gives these answers in order, then repeats the last. */
export function answeringInOrder(...answers: readonly [string, ...string[]]): Prompter & { readonly asked: string[] } {
  const asked: string[] = [];
  const reply = (question: string): Promise<string | undefined> =>
    Promise.resolve(answers[Math.min(asked.push(question), answers.length) - 1]);
  return { interactive: true, asked, confirm: () => Promise.resolve(true), secret: reply, text: reply };
}

export interface Operator {
  readonly home: string;
  readonly env: NodeJS.ProcessEnv;
  /** Writes a file with mode 600 in `~/.ssh` and returns its path. */
  write(name: string, text: string): string;
  /** Writes an executable that runs one shell command and returns its path. */
  script(command: string): string;
  remove(): void;
}

/** A home directory with the key and known hosts for these servers, unless `empty`. */
export function operator(servers: readonly TestServer[] = [], options: { readonly empty?: boolean } = {}): Operator {
  const home = mkdtempSync(join(tmpdir(), 'fams-ops-home-'));
  mkdirSync(join(home, '.ssh'), { mode: 0o700 });
  const write = (name: string, text: string): string => {
    const path = join(home, '.ssh', name);
    writeFileSync(path, text, { mode: 0o600 });
    return path;
  };
  if (options.empty !== true) {
    write('known_hosts', servers.map((server) => `${server.hostKeyLine}\n`).join(''));
    const [first] = servers;
    if (first !== undefined) write('id_ed25519', first.clientKey);
  }
  const script = (command: string): string => {
    const path = write(`script-${randomUUID()}`, `#!/bin/sh\n${command}\n`);
    chmodSync(path, 0o700);
    return path;
  };
  return {
    home,
    env: { HOME: home, PATH: process.env['PATH'] },
    write,
    script,
    remove: () => rmSync(home, { recursive: true, force: true }),
  };
}

export function sshHost(port: number, ssh: Partial<SshAccess> = {}, host: Partial<Host> = {}): Host {
  return {
    name: 'web1',
    address: '127.0.0.1',
    connection: 'ssh',
    ssh: {
      host: '127.0.0.1',
      port,
      user: 'fams',
      identityFile: null,
      passwordEnv: null,
      passphraseEnv: null,
      knownHosts: 'strict',
      knownHostsFile: '~/.ssh/known_hosts',
      jump: null,
      given: ['host', 'port', 'user'],
      ...ssh,
    },
    home: '/home/fams',
    java: { home: null },
    roles: [],
    ids: {},
    settings: {},
    ...host,
  };
}

export const openSshHost = (port: number, ssh: Partial<SshAccess> = {}, host: Partial<Host> = {}): Host =>
  sshHost(port, ssh, { connection: 'openssh', ...host });

/**
 * OpenSSH ignores $HOME. This writes an `ssh` that reads `.ssh/config` of `home`, and by default uses the key and known hosts there.
 * @returns a PATH that starts with it
 */
export function isolateOpenSsh(home: string): string {
  const bin = join(home, '.ssh', 'bin');
  mkdirSync(bin, { recursive: true });
  const knownHosts = `UserKnownHostsFile ${home}/.ssh/known_hosts ${home}/.ssh/known_hosts2`;
  writeFileSync(join(bin, 'config'), [`Include ${home}/.ssh/config`, `IdentityFile ${home}/.ssh/id_ed25519`, knownHosts, ''].join('\n'), {
    mode: 0o600,
  });
  writeFileSync(join(bin, 'ssh'), `#!/bin/sh\nexec ${findInPath('ssh') ?? 'false'} -F ${bin}/config "$@"\n`, { mode: 0o700 });
  return `${bin}:${process.env['PATH'] ?? ''}`;
}

export const localHost: Host = sshHost(0, {}, { connection: 'local' });

export async function connectOne(who: Operator, host: Host, options: Partial<SshConnectOptions> = {}): Promise<SshConnectResult> {
  const all = await connectHosts([host], {
    questions: nonInteractive,
    acceptNewHostKeys: false,
    signal: new AbortController().signal,
    env: who.env,
    ...options,
    timing: { retryMs: 20, ...options.timing },
  });
  const found = all.get(host.name);
  if (found === undefined) throw new Error('no result for the host');
  return found;
}

export async function sessionTo(who: Operator, host: Host, options: Partial<SshConnectOptions> = {}): Promise<HostSession> {
  const found = await connectOne(who, host, options);
  if (found.ok) return found.session;
  throw found.error;
}
