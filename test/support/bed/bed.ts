// The test bed: hosts in network namespaces of this machine, created and controlled by test/testbed/bed.
import { spawn, spawnSync, type ChildProcess, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { Socket } from 'node:net';
import { constants, homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { findInPath } from '../../../scripts/tools.mjs';
import { KAFKA_4_SOFTWARE, kafkaBundle } from '../clients/kafka-jars.js';
import { condaJdk } from './conda-forge.js';

const testbed = fileURLToPath(new URL('../../testbed', import.meta.url));
const bedScript = join(testbed, 'bed');
const rootfsScript = join(testbed, 'rootfs.sh');
const cdsScript = join(testbed, 'cds.sh');

/**
 * `java` has the release's default Java. `python` adds Python 3, and `systemd` has systemd as init. The others have no Java: `bare`, `uutils`
 * (in place of GNU coreutils; Debian 13 only) and `workstation`, which has systemd. `sudo` is `systemd` with sudo and sudo-rs (Debian 13 only).
 */
export type Rootfs = 'java' | 'python' | 'bare' | 'uutils' | 'systemd' | 'sudo' | 'workstation';

/** The software of a host. */
export interface HostSystem {
  readonly rootfs: Rootfs;
  /** Default: 12, whose Java is 17. Debian 13 has Java 21. */
  readonly debian?: 12 | 13;
  /** The major version of a JDK from conda-forge, which the host has at /opt/java and as /usr/bin/java. Its JVMs are untuned. */
  readonly jdk?: number;
}

export interface BedOptions extends HostSystem {
  readonly hosts: number;
  /** Hosts whose software differs from that of the others, by host number. */
  readonly systems?: Readonly<Record<number, HostSystem>>;
  /** `512m` for an in-memory disk, or `loop:512m` for a real ext4. Only a limited disk can be filled. */
  readonly disk?: string;
  /** Content of each host's /etc/hosts: all hosts, only itself as 127.0.1.1 (as on Debian), or no names. */
  readonly names?: 'full' | 'debian' | 'ip';
  /** By default, JVMs use only the C1 compiler and an AppCDS archive of Kafka 4, which start a node with a third of the CPU time. */
  readonly jvm?: 'untuned';
  /** Extra variables for `bed up`, such as SSHD_OPTS or PASSWORD. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface Exit {
  /** Shell convention: 128 + n if killed by signal n. */
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  /** `undefined` unsets a variable. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly input?: string | Uint8Array;
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
  readonly cwd?: string;
}

export type Availability = { readonly ok: true } | { readonly ok: false; readonly reason: string };

let availability: Availability | undefined;

/** Needed in addition to what `bed probe` checks: build tools for the root file system and the bundles, and the clients. */
const SUITE_TOOLS = ['mmdebstrap', 'mvn', 'javac', 'kcat', 'curl', 'ps'];

/**
 * Probes whether a test bed can run on this machine.
 * @throws with CI=true if it cannot: CI must not pass without the cluster suites
 */
export function bedAvailable(): Availability {
  availability ??= probe();
  if (!availability.ok && process.env['CI'] === 'true') throw new Error(`CI=true, but the test bed cannot start: ${availability.reason}`);
  return availability;
}

function probe(): Availability {
  if (process.platform !== 'linux') return { ok: false, reason: `the test bed needs Linux, this is ${process.platform}` };
  const missing = SUITE_TOOLS.filter((tool) => findInPath(tool) === undefined);
  if (missing.length > 0) return { ok: false, reason: `the test bed needs ${missing.join(', ')}` };
  const { status, stderr, error } = spawnSync(bedScript, ['probe'], { encoding: 'utf8' });
  return status === 0 ? { ok: true } : { ok: false, reason: error?.message ?? stderr.trim() };
}

export const addressOf = (host: number): string => `192.168.1.${host}`;

export async function startBed(options: BedOptions): Promise<Bed> {
  const bed = new Bed(options);
  await bed.start();
  return bed;
}

async function settings(options: Partial<BedOptions>): Promise<Record<string, string>> {
  const { rootfs, disk, names, jvm, systems = {} } = options;
  const variables = rootfs === undefined ? {} : await systemSettings({ ...options, rootfs }, jvm);
  for (const [host, system] of Object.entries(systems))
    for (const [name, value] of Object.entries(await systemSettings(system, jvm))) variables[`${name}_${host}`] = value;
  return { ...variables, ...(disk && { DISK: disk }), ...(names && { NAMES: names }) };
}

async function systemSettings({ rootfs, debian = 12, jdk }: HostSystem, jvm: BedOptions['jvm']): Promise<Record<string, string>> {
  const build = async (script: string, ...args: readonly string[]): Promise<string> =>
    (await execa(script, args, { stderr: 'inherit' })).stdout;
  const dir = await build(rootfsScript, rootfs, String(debian));
  const isTuned = ['java', 'python', 'systemd', 'sudo'].includes(rootfs) && jvm !== 'untuned';
  return {
    ROOTFS: dir,
    INIT: ['systemd', 'sudo', 'workstation'].includes(rootfs) ? 'systemd' : 'bash',
    JAVA: jdk === undefined ? '' : await condaJdk(jdk),
    CDS: isTuned ? await build(cdsScript, dir, (await kafkaBundle(KAFKA_4_SOFTWARE)).archive) : '',
  };
}

/** Waits for `exit`, because `close` would wait for the lifeline. */
function waitForExit(child: ChildProcess): Promise<{ code: number | null; stderr: string }> {
  let stderr = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code) => {
      resolve({ code, stderr });
    });
  });
}

/** Runs `bed down` once the returned pipe closes, at the latest when this process ends. It is detached, so that Ctrl-C does not reach it. */
export function removeBedOnClose(dir: string): Socket {
  const child = spawn('sh', ['-c', 'read -r _; exec "$0" down', bedScript], {
    env: { ...process.env, BED: dir },
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  child.unref();
  if (!(child.stdin instanceof Socket)) throw new Error('no pipe to the process that removes the bed');
  return child.stdin.unref();
}

/** Hosts are numbered from 1. The caller must set a timeout for commands on a paused, disconnected or dead host. */
export class Bed {
  readonly dir = join(tmpdir(), `fams-bed-${randomBytes(4).toString('hex')}`);
  readonly keyFile = join(this.dir, 'op', 'id_ed25519');
  /** The operator's home directory, isolated from that of the user who runs the tests. */
  readonly home = join(this.dir, 'op', 'home');
  readonly knownHostsFile = join(this.home, '.ssh', 'known_hosts');
  readonly password: string;
  readonly address = addressOf;
  readonly #options: BedOptions;
  readonly #spawned = new Set<ChildProcess>();
  #lifeline: Socket | undefined;
  #removal: Socket | undefined;

  constructor(options: BedOptions) {
    this.#options = options;
    this.password = options.env?.['PASSWORD'] ?? 'fams-password';
  }

  async start(): Promise<void> {
    const env = { ...this.#options.env, ...(await settings(this.#options)), PASSWORD: this.password, BED: this.dir, LIFELINE: '3' };
    await mkdir(this.dir, { mode: 0o700 });
    this.#removal = removeBedOnClose(this.dir);
    const up = spawn(bedScript, ['up', String(this.#options.hosts)], {
      env: { ...process.env, ...env },
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    });
    // The bed shuts down when this process exits, even on SIGKILL, because the kernel closes this end of the pipe.
    const lifeline = up.stdio[3];
    if (!(lifeline instanceof Socket)) throw new Error('no lifeline to the bed');
    this.#lifeline = lifeline.unref();
    const { code, stderr } = await waitForExit(up);
    if (code === 0) return;
    await this.stop();
    throw new Error(`bed up: exit ${code}: ${stderr.trim()}`);
  }

  /** Runs a local command in the operator's network namespace. */
  operator(argv: readonly string[], options: RunOptions = {}): Promise<Exit> {
    return this.#run(['op', ...argv], { ...options, env: { ...this.#operatorEnv(), ...options.env } });
  }

  /** The child is the command itself, not a wrapper, so it receives signals. `stop` kills it if it is still running. */
  spawnOperator(argv: readonly string[], options: Pick<RunOptions, 'env' | 'cwd'> = {}): ChildProcessWithoutNullStreams {
    const child = spawn(bedScript, ['op', ...argv], {
      env: { ...process.env, ...this.#operatorEnv(), ...options.env, BED: this.dir },
      cwd: options.cwd,
      stdio: 'pipe',
    });
    // A command that a test interrupts leaves its input unread.
    child.stdin.on('error', () => undefined);
    this.#spawned.add(child);
    child.once('close', () => this.#spawned.delete(child));
    return child;
  }

  /** Runs as root on the host, without SSH. */
  exec(host: number, argv: readonly string[], options: RunOptions = {}): Promise<Exit> {
    return this.#run(['exec', String(host), ...argv], options);
  }

  /** Runs as user fams on the host, without SSH. */
  user(host: number, argv: readonly string[], options: RunOptions = {}): Promise<Exit> {
    return this.#run(['userx', String(host), ...argv], options);
  }

  /** Runs a local command as root in the host's network namespace. */
  network(host: number, argv: readonly string[], options: RunOptions = {}): Promise<Exit> {
    return this.#run(['netx', String(host), ...argv], options);
  }

  /** Runs over OpenSSH with the bed's key. */
  ssh(host: number, argv: readonly string[], options: RunOptions = {}): Promise<Exit> {
    return this.#run(['ssh', String(host), ...argv], options);
  }

  /** Powers the host off; its peers get no TCP reset. */
  kill = (host: number) => this.#do('kill', host);
  /** Powers the hosts off together, and drops the writes that they have not synced. Needs a `loop:` disk. */
  powerCut = (...hosts: readonly number[]) => this.#do('powercut', ...hosts);
  pause = (host: number) => this.#do('pause', host);
  resume = (host: number) => this.#do('resume', host);
  cut = (host: number) => this.#do('cut', host);
  heal = (host: number) => this.#do('heal', host);
  /** Drops traffic between the two hosts only. */
  part = (a: number, b: number) => this.#do('part', a, b);
  join = (a: number, b: number) => this.#do('join', a, b);
  /** `ms` is the one-way delay; `rate` is, for example, `10mbit`. */
  slow = (host: number, ms: number, rate?: string) => this.#do('slow', host, ms, ...(rate === undefined ? [] : [rate]));
  fast = (host: number) => this.#do('fast', host);
  fill = (host: number, leaveKb = 0) => this.#do('fill', host, leaveKb);
  drain = (host: number) => this.#do('drain', host);
  /** Gives a powered-off host a new, empty disk. */
  wipe = (host: number) => this.#do('wipe', host);
  /** The known_hosts file gets the new key only when the host boots. */
  newKey = (host: number) => this.#do('newkey', host);
  /** Shifts the clock of new SSH sessions by an offset such as `+90s` or `-2h`; `0` resets it. */
  clock = (host: number, offset: string) => this.#do('clock', host, offset);

  /** Also creates the host if the bed does not have it yet, optionally of a different kind. */
  async boot(host: number, kind: Partial<Pick<BedOptions, 'disk' | 'names' | 'jvm' | keyof HostSystem>> = {}): Promise<void> {
    await this.#checked(['boot', String(host)], await settings(kind));
  }

  /** Replaces a host with a fresh installation: an empty disk and a new host key. */
  async reinstall(host: number): Promise<void> {
    await this.kill(host);
    await this.wipe(host);
    await this.newKey(host);
    await this.boot(host);
  }

  async stop(): Promise<void> {
    for (const child of this.#spawned) child.kill('SIGKILL');
    await this.#checked(['down']);
    this.#lifeline?.destroy();
    this.#removal?.destroy();
  }

  async #do(verb: string, ...args: readonly (string | number)[]): Promise<void> {
    await this.#checked([verb, ...args.map(String)]);
  }

  async #checked(args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<void> {
    const { code, stderr } = await this.#run(args, { env, timeoutMs: 120_000 });
    if (code !== 0) throw new Error(`bed ${args.join(' ')}: exit ${code}: ${stderr.trim()}`);
  }

  async #run(args: readonly string[], { env, input, timeoutMs, signal, cwd }: RunOptions): Promise<Exit> {
    const done = await execa(bedScript, args, {
      env: { ...env, BED: this.dir },
      ...(input === undefined ? { stdin: 'ignore' } : { input }),
      ...(timeoutMs !== undefined && { timeout: timeoutMs }),
      ...(signal && { cancelSignal: signal }),
      ...(cwd !== undefined && { cwd }),
      reject: false,
      stripFinalNewline: false,
    });
    const { exitCode, signal: endedBy, stdout, stderr } = done;
    if (done.timedOut) throw new Error(`bed ${args.join(' ')}: timed out after ${String(timeoutMs)} ms\n${stdout}${stderr}`);
    const code = exitCode ?? (endedBy && 128 + constants.signals[endedBy]);
    if (code === undefined) throw new Error(`bed ${args.join(' ')}: ${done.message ?? 'not started'}`);
    return { code, stdout, stderr };
  }

  #operatorEnv(): Record<string, string | undefined> {
    return {
      HOME: this.home,
      XDG_STATE_HOME: join(this.home, '.local', 'state'),
      XDG_CONFIG_HOME: join(this.home, '.config'),
      XDG_DATA_HOME: join(this.home, '.local', 'share'),
      // Share the download cache between beds.
      XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
      SSH_AUTH_SOCK: undefined,
      FAMS_OPS_INVENTORY: undefined,
    };
  }
}
