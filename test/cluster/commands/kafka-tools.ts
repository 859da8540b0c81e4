// Runs Kafka's own command-line tools on a cluster host, as the manual describes.
import type { Bed, Exit } from '../../support/bed/bed.js';
import { BASE } from '../../support/faults/faults.js';

const HOST = 1;
/** The timeout is enforced on the host, because a signal to `bed userx` would not reach the JVM. */
const IN_KAFKA_HOME = '. "$1/conf/tools.env"; cd "$2"; shift 2; exec timeout -k 10 300 "$@"';

/** The group tools have a short default timeout, after which they print an error but exit with 0. */
export const GROUP_TOOL_TIMEOUT = ['--timeout', '120000'];

export class KafkaTools {
  /** The host on which the tools run. */
  readonly address: string;
  readonly #bed: Bed;
  readonly #home: string;
  readonly #connect: readonly string[];

  /** @param connect returns the connection arguments for the tools */
  constructor(bed: Bed, home: string, connect: (address: string) => readonly string[]) {
    this.address = bed.address(HOST);
    this.#bed = bed;
    this.#home = home;
    this.#connect = connect(this.address);
  }

  /** Returns the tool's standard output, and rejects unless it exits with 0. */
  run(script: string, ...args: readonly string[]): Promise<string> {
    return this.command([`bin/${script}`, ...this.#connect, ...args]);
  }

  /** Runs a tool that has no script in the bundle. */
  runClass(mainClass: string, ...args: readonly string[]): Promise<string> {
    return this.command(['bin/kafka-run-class.sh', mainClass, ...this.#connect, ...args]);
  }

  /** Runs any command in Kafka's directory, with the environment of the tools. */
  async command(argv: readonly string[]): Promise<string> {
    const exit = await this.#bed.user(HOST, ['sh', '-c', IN_KAFKA_HOME, 'sh', BASE, this.#home, ...argv]);
    return stdoutOf(argv, exit);
  }

  /** Writes an input file for a tool and returns its path on the host. */
  async file(name: string, text: string): Promise<string> {
    const argv = ['tee', `/tmp/${name}`];
    stdoutOf(argv, await this.#bed.user(HOST, argv, { input: text }));
    return `/tmp/${name}`;
  }
}

export function stdoutOf(argv: readonly string[], { code, stdout, stderr }: Exit): string {
  if (code !== 0) throw new Error(`${argv.join(' ')}: exit ${code}: ${stdout}${stderr}`);
  return stdout;
}

export const nonEmptyLines = (text: string): readonly string[] => text.split('\n').filter((line) => line.trim() !== '');

export type TableRow = Readonly<Record<string, string | undefined>>;

/**
 * Reads the tables in a tool's output. A table starts with a header line and ends at an empty line; cells contain no spaces.
 * @param firstColumn the first word of a header line
 */
export function parseTable(output: string, firstColumn: string): readonly TableRow[] {
  const rows: TableRow[] = [];
  let columns: readonly string[] = [];
  for (const line of output.split('\n')) {
    const cells = line.split(/\s+/).filter((cell) => cell !== '');
    if (cells.length === 0 || cells[0] === firstColumn) columns = cells;
    else if (columns.length > 0) rows.push(Object.fromEntries(columns.map((column, i) => [column, cells[i]])));
  }
  return rows;
}
