// Runs the built CLI on the operator side of a test bed.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import type { JsonErrorOutput } from '../../../src/errors/app-error.js';
import type { CheckReport } from '../../../src/model/check.js';
import type { Bed, Exit } from './bed.js';
import { inventoryText, type TestInventory } from './inventory.js';
import type { Args, ResultOf } from './results.js';
import { waitUntil } from '../runner/wait-until.js';

const PROGRAM = fileURLToPath(new URL('../../../bin/run.js', import.meta.url));

/** On a busy machine, the first batches on cold JVMs may be late. */
export const LATE_BATCHES = ['calculator.batch', 'calculator.lag'];

/** A run has either `result` or `error`. A test that reads the wrong one fails on `undefined`. */
export interface CliRun<Result = object> extends Exit {
  readonly ok: boolean;
  readonly result: Result;
  readonly error: JsonErrorOutput;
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
  /** Starts the program as an installed command does, with the heap options of its shell lines. */
  usesLauncher = false;

  /** The layers beneath the changes of `writeInventory`. */
  baseInventory: readonly TestInventory[] = [];

  private readonly program: string;

  /** @param program entry point of a different release */
  constructor(bed: Bed, name = 'fams', program = PROGRAM) {
    this.bed = bed;
    this.inventory = join(bed.home, `${name}.yaml`);
    this.program = program;
  }

  /** Writes the base inventory with these changes. The changes of earlier calls are dropped. */
  writeInventory(...changes: readonly TestInventory[]): Promise<void> {
    return this.writeText(inventoryText({ cluster: 'fams', ssh: { identityFile: this.bed.keyFile } }, ...this.baseInventory, ...changes));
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
    return [
      ...(this.usesLauncher ? [] : [process.execPath]),
      this.program,
      ...own,
      '-i',
      this.inventory,
      '--json',
      ...(end === -1 ? [] : args.slice(end)),
    ];
  }

  /** As `argv`, for the text output. */
  textArgv(...args: Args): readonly string[] {
    return this.argv(...args).filter((arg) => arg !== '--json');
  }

  /** Runs a command to completion and parses its JSON output. */
  async run<const A extends Args>(...args: A): Promise<CliRun<ResultOf<A>>> {
    return parseRun(await this.bed.operator(this.argv(...args), { timeoutMs: DEADLINE_MS, env: { NO_COLOR: '1', ...this.env } }));
  }

  /** Rejects unless the command exits with 0. */
  succeed<const A extends Args>(...args: A): Promise<CliRun<ResultOf<A>>> {
    return this.exitWith(0, ...args);
  }

  /** Also accepts exit code 3, if all findings are warnings of the given checks. */
  async succeedDespite<const A extends Args>(checkIds: readonly string[], ...args: A): Promise<CliRun<ResultOf<A>>> {
    const run = await this.run(...args);
    if (succeededDespite(checkIds, run)) return run;
    throw unexpected(args, `exit code 0, or warnings of ${checkIds.join(', ')}`, run);
  }

  async exitWith<const A extends Args>(exitCode: number, ...args: A): Promise<CliRun<ResultOf<A>>> {
    const run = await this.run(...args);
    if (run.code !== exitCode) throw unexpected(args, `exit code ${exitCode}`, run);
    return run;
  }

  /** Rejects unless the command ends with this error. */
  async fail(exitCode: number, errorCode: JsonErrorOutput['code'], ...args: Args): Promise<JsonErrorOutput> {
    const run: PartialCliRun = await this.exitWith(exitCode, ...args);
    if (run.error?.code !== errorCode) throw unexpected(args, errorCode, run);
    return run.error;
  }

  /** Fetches the inventory's software into the cache. It runs outside the test bed, whose network reaches no registry. */
  async bundle(): Promise<void> {
    // Resolving wheels asks the hosts for their Python, and outside the test bed their addresses are on the machine's real network.
    if (/^\s*requirements:/m.test(await readFile(this.inventory, 'utf8'))) throw new Error('resolve requirements inside the test bed');
    await execa(process.execPath, [this.program, 'bundle', '-i', this.inventory], { timeout: 3 * DEADLINE_MS });
  }

  /** One line per service, which changes when the service restarts. */
  async processes(): Promise<readonly string[]> {
    const { services } = (await this.run('status')).result;
    return services.map((one) => `${one.host} ${one.component} ${one.state} ${String(one.pid)} ${String(one.startedAt)}`);
  }

  /** Polls until all fast checks pass. */
  healthy(deadlineMs = 120_000): Promise<void> {
    return waitUntil('a healthy cluster', deadlineMs, () => this.succeed('verify', '--fast').then(() => true));
  }

  spawn(...args: readonly string[]): ReturnType<Bed['spawnOperator']> {
    return this.bed.spawnOperator(this.argv(...args), { env: { NO_COLOR: '1', ...this.env } });
  }

  /** Kills a command with SIGKILL as soon as stderr matches `moment`, and rejects if it ends first. */
  async killAt(moment: RegExp, ...args: Args): Promise<void> {
    const { code, stdout, stderr } = await this.at(moment, (child) => child.kill('SIGKILL'), ...args);
    if (code !== null)
      throw new Error(`fams-ops ${args.join(' ')} exited with ${code} before a kill at ${moment.source}: ${stdout}${stderr}`);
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

export function parseRun<Result = object>(exit: Exit): CliRun<Result> {
  try {
    return { ...exit, ...(JSON.parse(exit.stdout) as Omit<CliRun<Result>, keyof Exit>) };
  } catch {
    throw new Error(`no JSON on stdout (exit ${exit.code}): ${exit.stdout}\n${exit.stderr}`);
  }
}

/** Which fields are present depends on the command and on how the run ended. */
interface PartialCliRun extends Exit {
  readonly error?: JsonErrorOutput;
  readonly result?: object;
}

function problemsOf({ result }: PartialCliRun): readonly CheckReport[] {
  const { checks = [], verify }: { checks?: readonly CheckReport[]; verify?: { checks: readonly CheckReport[] } | null } = { ...result };
  return (verify?.checks ?? checks).filter(({ status }) => status !== 'ok' && status !== 'skip');
}

/** Whether the run exited with 0, or with 3 and only warnings of the given checks. */
export function succeededDespite(checkIds: readonly string[], run: PartialCliRun): boolean {
  const found = problemsOf(run);
  return (
    run.code === 0 || (run.code === 3 && found.length > 0 && found.every(({ id, status }) => status === 'warn' && checkIds.includes(id)))
  );
}

/** Summarizes what went wrong, for the message of a failed assertion. */
export const describeRun = (run: PartialCliRun): string =>
  JSON.stringify({ code: run.code, error: run.error, checks: problemsOf(run) }, null, 1) + run.stderr.slice(-3000);

const unexpected = (args: Args, expected: string, run: PartialCliRun): Error =>
  new Error(`fams-ops ${args.join(' ')}: expected ${expected}, got ${describeRun(run)}`);
