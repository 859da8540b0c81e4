// Injects faults into test bed hosts: processes, Kafka's state and files.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Bed, Exit } from '../bed/bed.js';
import { DEFAULT_GENERATION, type StreamingGeneration } from '../bed/streaming-generations.js';
import { waitUntil } from '../runner/wait-until.js';

export type Component =
  'kafka' | 'zookeeper' | 'controller' | 'connect' | 'spark-master' | 'spark-worker' | 'calculator' | 'producer' | `app-${string}`;

const HOME = '/home/fams';
export const BASE = `${HOME}/.fams-ops/fams`;
export const SOFTWARE = `${HOME}/kafka_2.10-0.8.2.1`;
export const CONFIG = `${BASE}/conf/server.properties`;

const NEWER_ZOOKEEPER = readFileSync(new URL('newer-zookeeper.pl', import.meta.url), 'utf8');
const FAKE_ZOOKEEPER_PID = '/tmp/newer-zookeeper.pid';
/** Starts a command in the background and writes its pid to a file. */
const RUN_IN_BACKGROUND = 'pid=$1; shift; "$@" >/dev/null 2>&1 </dev/null & echo $! >"$pid"';

/** Runs a Kafka tool in the environment that an operator would set up. */
const TOOL = '. "$1/conf/tools.env"; cd "$2"; shift 2; exec "$@"';

export class Faults {
  private readonly bed: Bed;
  private readonly generation: StreamingGeneration;

  constructor(bed: Bed, generation = DEFAULT_GENERATION) {
    this.bed = bed;
    this.generation = generation;
  }

  /** Runs as user fams; rejects on a non-zero exit code. */
  async run(host: number, argv: readonly string[]): Promise<string> {
    return stdoutOrThrow(argv, await this.bed.user(host, argv, { timeoutMs: 60_000 }));
  }

  /** Runs as root; rejects on a non-zero exit code. */
  async root(host: number, argv: readonly string[]): Promise<string> {
    return stdoutOrThrow(argv, await this.bed.exec(host, argv, { timeoutMs: 60_000 }));
  }

  /** The recorded pid of the service's JVM (`child`) or supervisor (`pid`). */
  async pidOf(host: number, component: Component, record: 'child' | 'pid' = 'child'): Promise<number> {
    return parseInt(await this.run(host, ['cat', `${BASE}/run/${component}.${record}`]));
  }

  async signal(host: number, component: Component, signal: 'KILL' | 'STOP' | 'CONT', record: 'child' | 'pid' = 'child'): Promise<void> {
    await this.run(host, ['sh', '-c', 'kill -"$1" "$2"', 'sh', signal, String(await this.pidOf(host, component, record))]);
  }

  /** Stops only sshd. The binary is moved away, because init would restart it. */
  async closeSsh(host: number): Promise<void> {
    await this.root(host, ['sh', '-c', 'mv /usr/sbin/sshd /usr/sbin/sshd.away && kill "$(cat /run/sshd.pid)"']);
  }

  async openSsh(host: number): Promise<void> {
    await this.root(host, ['mv', '/usr/sbin/sshd.away', '/usr/sbin/sshd']);
    await waitUntil(`sshd of host ${host}`, 30_000, async () => {
      const { code, stderr } = await this.bed.ssh(host, ['true'], { timeoutMs: 20_000 });
      return code === 0 || stderr;
    });
  }

  /** Runs kafka-topics.sh. */
  topics(host: number, ...args: readonly string[]): Promise<string> {
    return this.tool(host, 'kafka-topics.sh', ...this.generation.entry(this.bed.address(host)), ...args);
  }

  /** Changes topic configs; null deletes one. */
  async configure(host: number, topic: string, settings: Readonly<Record<string, string | null>>): Promise<void> {
    const [tool, ...args] = this.generation.configure(topic, settings);
    await this.tool(host, tool, ...this.generation.entry(this.bed.address(host)), ...args);
  }

  /** Commits a group's offsets to ZooKeeper, one for each partition. */
  async importOffsets(host: number, group: string, topic: string, offsets: readonly number[]): Promise<void> {
    const lines = offsets.map((offset, partition) => `/consumers/${group}/offsets/${topic}/${partition}:${offset}`);
    await this.run(host, ['sh', '-c', 'printf "%s\\n" "$@" >/tmp/offsets', 'sh', ...lines]);
    const flags = ['--zkconnect', `${this.bed.address(host)}:2181`, '--input-file', '/tmp/offsets'];
    await this.tool(host, 'kafka-run-class.sh', 'kafka.tools.ImportZkOffsets', ...flags);
  }

  /** Runs one command in the ZooKeeper shell. */
  zookeeper(host: number, ...command: readonly string[]): Promise<string> {
    return this.tool(host, 'zookeeper-shell.sh', `${this.bed.address(host)}:2181`, ...command);
  }

  /** Starts a fake newer ZooKeeper in place of the stopped server, and waits until it listens. */
  async newerZookeeper(host: number): Promise<void> {
    await this.run(host, [
      'sh',
      '-c',
      RUN_IN_BACKGROUND,
      'sh',
      FAKE_ZOOKEEPER_PID,
      'perl',
      '-e',
      NEWER_ZOOKEEPER,
      this.bed.address(host),
      '2181',
    ]);
    await waitUntil('the fake ZooKeeper', 10_000, async () => {
      const { code } = await this.bed.user(host, ['grep', '-q', ':0885 [^ ]* 0A', '/proc/net/tcp']);
      return code === 0 || 'nothing is listening on port 2181';
    });
  }

  async endNewerZookeeper(host: number): Promise<void> {
    await this.run(host, ['sh', '-c', 'kill "$(cat "$1")"', 'sh', FAKE_ZOOKEEPER_PID]);
  }

  /** Runs one of Kafka's command-line tools. */
  tool(host: number, name: string, ...args: readonly string[]): Promise<string> {
    const { scala, version } = this.generation.kafka;
    return this.run(host, ['sh', '-c', TOOL, 'sh', BASE, `${HOME}/kafka_${scala}-${version}`, `bin/${name}`, ...args]);
  }

  /** As `tool`, logged in as a super user on the internal listener of Kafka 4. */
  adminTool(host: number, name: string, ...args: readonly string[]): Promise<string> {
    const login = ['--bootstrap-server', `${this.bed.address(host)}:9094`, '--command-config', `${BASE}/conf/tools.properties`];
    return this.tool(host, name, ...login, ...args);
  }

  /** Runs the host's service script, as at boot. */
  async service(host: number, verb: 'start' | 'stop', component: Component, ...more: readonly string[]): Promise<void> {
    await this.run(host, ['sh', `${BASE}/bin/service.sh`, verb, BASE, component, ...more]);
  }

  async edit(host: number, file: string, script: string): Promise<void> {
    await this.run(host, ['sed', '-i', script, file]);
  }

  /** Runs a shell command as root in a loop; `stop` returns the lines that it printed. */
  watch(host: number, script: string): { stop(): Promise<readonly string[]> } {
    const over = `/run/fams-watch-${randomBytes(6).toString('hex')}`;
    const loop = `until [ -e "$1" ]; do ${script}; sleep 0.05; done`;
    const watching = this.bed.exec(host, ['sh', '-c', loop, 'sh', over]);
    return {
      stop: async () => {
        await this.root(host, ['touch', over]);
        return (await watching).stdout.split('\n').filter((line) => line !== '');
      },
    };
  }

  /** Command lines of all processes on a host. */
  async commands(host: number): Promise<readonly string[]> {
    const script = 'for p in /proc/[0-9]*; do tr "\\0" " " <$p/cmdline 2>/dev/null; echo; done';
    return (await this.root(host, ['sh', '-c', script])).split('\n').filter((line) => line !== '');
  }

  /** Counts the JVMs of the component. */
  async jvms(host: number, component: 'kafka' | 'zookeeper'): Promise<number> {
    const main = component === 'kafka' ? ' kafka.Kafka ' : ' org.apache.zookeeper.server.quorum.QuorumPeerMain ';
    return (await this.commands(host)).filter((line) => line.includes('java') && line.includes(main)).length;
  }
}

function stdoutOrThrow(argv: readonly string[], { code, stdout, stderr }: Exit): string {
  if (code !== 0) throw new Error(`${argv.join(' ')}: exit ${code}: ${stdout}${stderr}`);
  return stdout;
}
