// Runs the built CLI on the operator side of a test bed.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RemedyCommand } from '../../src/model/check.js';
import type { ClusterChange } from '../../src/model/history.js';
import type { Bed, Exit } from './bed.js';

const PROGRAM = fileURLToPath(new URL('../../bin/run.js', import.meta.url));

interface ActionJson {
  readonly id: string;
  readonly host: string;
  readonly component: string;
  readonly kind: string;
  readonly summary: string;
  readonly diff?: string;
  readonly risks: readonly { readonly name: string }[];
  readonly outcome?: string;
}

export interface CheckJson {
  readonly id: string;
  readonly target: string;
  readonly status: string;
  readonly value: string | number | null;
  readonly message: string;
  readonly fix: string;
  readonly commands: readonly RemedyCommand[];
}

interface ServiceJson {
  readonly host: string;
  readonly component: string;
  readonly id: number | null;
  readonly state: string;
  readonly version: string | null;
  readonly pid: number | null;
  readonly startedAt: string | null;
  readonly supervisor: string | null;
  readonly bootedBy: string | null;
  readonly restarts: number;
  readonly reason: string | null;
}

export interface JobJson {
  readonly host: string;
  readonly state: string;
  readonly reason?: string;
  readonly epoch?: number;
  readonly records?: number;
  readonly malformed?: number;
  readonly sent?: number;
  readonly acknowledged?: number;
  readonly failed?: number;
}

/** Result of `exec`, `firewall` and `whatif`. */
interface HostJson {
  readonly host: string;
  readonly exitCode: number;
  readonly stdout: string;
  readonly rules?: string;
  readonly offline?: readonly string[];
  readonly belowMinIsr?: readonly string[];
  readonly quorum?: boolean;
}

/** A `history` event; one without `machine` was not caused by fams-ops. */
interface EventJson {
  readonly at: string;
  readonly machine?: string;
  readonly command?: string;
  readonly changes: readonly ClusterChange[];
}

/** The JSON result fields that the suites use; which are present depends on the command. */
export interface ResultJson {
  readonly changes: number;
  readonly actions: readonly ActionJson[];
  readonly notes: readonly string[];
  readonly unreachable: readonly string[];
  /** Result of `whatif`. */
  readonly canLose: number;
  /** Result of `drain` and `rebalance`. */
  readonly moves: readonly { readonly topic: string; readonly partition: number; readonly bytes: number }[];
  readonly movedBytes: number;
  readonly leastBytes: number;
  readonly verify: { readonly status: string; readonly checks: readonly CheckJson[] };
  readonly status: string;
  readonly checks: readonly CheckJson[];
  readonly services: readonly ServiceJson[];
  readonly job: JobJson | null;
  readonly producer: JobJson | null;
  readonly consoles: readonly { readonly name: string; readonly url: string }[];
  readonly spark: unknown;
  readonly hosts: readonly HostJson[];
  /** Result of `exec --rolling`. */
  readonly remaining: readonly string[];
  /** Result of `topics`. */
  readonly topics: readonly {
    readonly name: string;
    readonly records: number;
    readonly bytes: number;
    readonly copy?: string;
    readonly newRecords?: number;
    readonly lost?: number;
    readonly current?: boolean;
  }[];
  /** Result of `backup`. */
  readonly missing: readonly string[];
  /** Result of `topics show`. */
  readonly partitions: readonly {
    readonly partition: number;
    readonly copies: readonly { readonly broker: number; readonly bytes: number | null }[];
  }[];
  readonly effectiveConfig: readonly { readonly key: string; readonly value: string | null; readonly source: string }[];
  /** Result of `logs`. */
  readonly lines: readonly { readonly host: string; readonly line: string }[];
  /** Result of `client-config`. */
  readonly brokers: string;
  /** Result of `groups`. */
  readonly groups: readonly {
    readonly name: string;
    readonly type: string;
    readonly members: number | null;
    readonly lag: number | null;
    readonly state: string;
  }[];
  /** Result of `groups show`. */
  readonly places: readonly {
    readonly topic: string;
    readonly owner: string | null;
    readonly partition: number;
    readonly committed: number | null;
    readonly end: number | null;
    readonly lag: number;
  }[];
  /** Result of `history`. */
  readonly events: readonly EventJson[];
  /** Result of `submit`. */
  readonly host: string;
  readonly exitCode: number | null;
  readonly application: string | null;
}

interface ErrorJson {
  readonly code: string;
  readonly what: string;
  readonly todo: readonly string[];
  readonly exitCode: number;
  readonly causes?: readonly ErrorJson[];
}

export interface CliRun extends Exit {
  readonly ok: boolean;
  readonly result: ResultJson;
  readonly error: ErrorJson;
}

/** Outcome of an interrupted run. */
export interface InterruptedRun {
  /** Null if killed by a signal. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  readonly came: boolean;
}

const DEADLINE_MS = 600_000;

export class Fams {
  private readonly bed: Bed;
  readonly inventory: string;
  /** Extra variables for each run, such as those that the inventory names in passwordEnv and passphraseEnv. */
  env: Readonly<Record<string, string>> = {};

  private readonly program: string;

  /** @param program entry point of a different release */
  constructor(bed: Bed, name = 'fams', program = PROGRAM) {
    this.bed = bed;
    this.inventory = join(bed.home, `${name}.yaml`);
    this.program = program;
  }

  /** Writes the article's inventory for these hosts, followed by `more`. */
  async write(hosts: readonly number[], more = '', ssh = `identityFile: ${this.bed.keyFile}`): Promise<void> {
    const addresses = hosts.map((host) => this.bed.address(host)).join(', ');
    await this.writeText(`cluster: fams\nssh: { ${ssh} }\nhosts: [${addresses}]\n${more}\n`);
  }

  async writeText(inventory: string): Promise<void> {
    await mkdir(this.bed.home, { recursive: true });
    await writeFile(this.inventory, inventory);
  }

  argv(...args: readonly string[]): readonly string[] {
    const end = args.indexOf('--');
    const own = end === -1 ? args : args.slice(0, end);
    return [process.execPath, this.program, ...own, '-i', this.inventory, '--json', ...(end === -1 ? [] : args.slice(end))];
  }

  /** Runs a command to completion and parses its JSON output. */
  async run(...args: readonly string[]): Promise<CliRun> {
    const exit = await this.bed.operator(this.argv(...args), { timeoutMs: DEADLINE_MS, env: { NO_COLOR: '1', ...this.env } });
    return { ...exit, ...parse(exit) };
  }

  /** Polls until all fast checks pass. @returns the elapsed seconds */
  async healthy(deadlineMs = 120_000): Promise<number> {
    const began = performance.now();
    for (;;) {
      const output = await this.run('verify', '--fast');
      const seconds = (performance.now() - began) / 1000;
      if (output.code === 0) return seconds;
      if (seconds * 1000 > deadlineMs) throw new Error(`not healthy after ${deadlineMs} ms: ${describeRun(output)}`);
    }
  }

  spawn(...args: readonly string[]): ReturnType<Bed['spawnOperator']> {
    return this.bed.spawnOperator(this.argv(...args), { env: { NO_COLOR: '1', ...this.env } });
  }

  /** Runs a command and calls `act` as soon as stderr matches `moment`; `came` is false if it never matched. */
  async at(moment: RegExp, act: (child: ReturnType<Bed['spawnOperator']>) => unknown, ...args: readonly string[]): Promise<InterruptedRun> {
    const child = this.spawn(...args);
    const output = { stdout: '', stderr: '' };
    let came = false;
    child.stdout.on('data', (chunk: Buffer) => (output.stdout += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => {
      output.stderr += chunk.toString();
      if (came || !moment.test(output.stderr)) return;
      came = true;
      act(child);
    });
    const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
    return { ...output, code, came };
  }
}

function parse(exit: Exit): Pick<CliRun, 'ok' | 'result' | 'error'> {
  try {
    return JSON.parse(exit.stdout) as Pick<CliRun, 'ok' | 'result' | 'error'>;
  } catch {
    throw new Error(`no JSON on stdout (exit ${exit.code}): ${exit.stdout}\n${exit.stderr}`);
  }
}

/** Which fields are present depends on how the run ended. */
interface PartialCliRun extends Exit {
  readonly error?: ErrorJson;
  readonly result?: { readonly checks?: readonly CheckJson[]; readonly verify?: { readonly checks: readonly CheckJson[] } | null };
}

/** Summarizes what went wrong, for the message of a failed assertion. */
export function describeRun({ code, error, result, stderr }: PartialCliRun): string {
  const checks = (result?.verify?.checks ?? result?.checks ?? []).filter((check) => !['ok', 'skip'].includes(check.status));
  return JSON.stringify({ code, error, checks }, null, 1) + stderr.slice(-3000);
}
