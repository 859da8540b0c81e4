// A Kafka 4 cluster of one node that the built CLI provisions on a loopback address, without a test bed.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { CliSandbox, parseDocument, type CliResult, type JsonDocument } from '../../cli/cli-process.js';

const HOME = process.env['HOME'] ?? '';

export class LocalCluster {
  readonly sandbox = new CliSandbox();
  /** A loopback address that no other test uses. */
  readonly address = `127.${100 + Math.floor(Math.random() * 100)}.${process.pid % 250}.1`;
  /** The caches of fams-ops and pip are the user's, although the home directory is not. */
  readonly env: NodeJS.ProcessEnv = { XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'] ?? `${HOME}/.cache` };
  readonly inventory = 'cluster.yaml';

  /** The keys that make a node small and local. `hosts` is left to the caller. */
  readonly settings = {
    connection: 'local',
    paths: { home: join(this.sandbox.dir, 'node') },
    controller: { heap: '128m', jvmOptions: ['-XX:TieredStopAtLevel=1'] },
    streaming: false,
  };
  readonly broker = { heap: '256m', jvmOptions: ['-XX:TieredStopAtLevel=1'], diskReserve: 'off' };

  run(...args: readonly string[]): Promise<CliResult> {
    return this.sandbox.start([...args, '-i', this.inventory], this.env).ended;
  }

  async exitWith(exitCode: number, ...args: readonly string[]): Promise<JsonDocument> {
    const run = await this.run(...args, '--json');
    expect(run.code, `fams-ops ${args.join(' ')}\n${run.stdout.slice(-3000)}${run.stderr.slice(-3000)}`).toBe(exitCode);
    return parseDocument(run);
  }

  /** Fails the test unless the command succeeds. @returns its output */
  async command(argv: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
    const { code, stdout, stderr } = await this.sandbox.command(argv, env).ended;
    expect(code, `${argv.join(' ').slice(0, 300)}\n${stdout}${stderr}`).toBe(0);
    return stdout;
  }

  toolPath(name: string): string {
    const { home } = this.settings.paths;
    return join(home, readdirSync(home).find((entry) => entry.startsWith('kafka_2.13-')) ?? '', 'bin', `kafka-${name}.sh`);
  }

  /** Runs one of Kafka's tools as a super user. */
  tool(name: string, ...args: readonly string[]): Promise<string> {
    const config = join(this.settings.paths.home, '.fams-ops/fams/conf/tools.properties');
    return this.command([this.toolPath(name), '--bootstrap-server', `${this.address}:9094`, '--command-config', config, ...args]);
  }

  /** @returns the value of PYTHONPATH */
  async installPython(...requirements: readonly string[]): Promise<string> {
    const target = join(this.sandbox.dir, 'python');
    await this.command(['python3', '-m', 'pip', 'install', '--quiet', '--target', target, ...requirements], process.env);
    return target;
  }

  async remove(): Promise<void> {
    await this.run('destroy', '--data', '--confirm', 'fams');
    this.sandbox.remove();
  }
}
