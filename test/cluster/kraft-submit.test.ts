// Builds and submits the example application from docs/spark.md with the commands on that page. Its ranking must match an
// independent count, also after a host is lost and after resubmission.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster, type ClusterOptions } from '../support/bed/cluster-fixture.js';
import { hostsWith, type TestInventory } from '../support/bed/inventory.js';
import { clientCertificate } from '../support/clients/kafka-4-client.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';
import { waitUntil } from '../support/runner/wait-until.js';

const PAGE = readFileSync(new URL('../../docs/spark.md', import.meta.url), 'utf8');
const SECTION = PAGE.split(/^## /m).find((text) => text.startsWith('Java example for Spark 4')) ?? '';
const TOPIC = 'user-behavior-topic';
const TIMEOUT_MS = 300_000;

/** Returns the first code block of the given language in the example's section. */
function block(language: string): string {
  const [, text] = new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\`$`, 'ms').exec(SECTION) ?? [];
  if (text === undefined) throw new Error(`The example in docs/spark.md has no ${language} block`);
  return text;
}

/** Generates views of twelve pages with different popularity, so that two fall outside the printed top ten. */
const views = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, i) => `page${i % 12}|${i % 12}|${(i % 40) / 8}|${(i % 3) - 1}`);

/** Computes the ranking with the documented formula, without Spark. */
function ranking(lines: readonly string[]): readonly (readonly [string, string])[] {
  const sums = new Map<string, number>();
  for (const line of lines) {
    const [page = '', clicks, minutes, like] = line.split('|');
    sums.set(page, (sums.get(page) ?? 0) + 0.8 * Number(clicks) + 0.8 * Number(minutes) + Number(like));
  }
  return [...sums]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, 10)
    .map(([page, sum]) => [page, sum.toFixed(6)]);
}

/** Parses page and popularity from the last batch whose table is complete (three separator lines). */
function printed(stdout: string): readonly (readonly [string, string])[] {
  const table = stdout.split('Batch: ').findLast((text) => (text.match(/^\+-+\+-+\+$/gm) ?? []).length === 3) ?? '';
  return [...table.matchAll(/^\|(page\d+) *\|(\S+) *\|$/gm)].map(([, page = '', sum]) => [page, Number(sum).toFixed(6)]);
}

const inventory: TestInventory = {
  access: 'closed',
  spark: { workerCores: 1 },
  hosts: hostsWith(['spark-worker'], [['controller', 'kafka', 'spark-master'], []]),
  topics: [{ name: TOPIC, partitions: 3, replicationFactor: 1 }],
};

const options: ClusterOptions = { hosts: 2, env: { SHARED: '1' }, generation: KAFKA_4, inventory, deploy: 'nothing' };

describeCluster("the manual's example application on Spark 4", options, ({ bed, fams, kcat }) => {
  let submit: readonly string[] = [];
  const sent: string[] = [];
  const root = join(bed.dir, 'application');

  const send = async (lines: readonly string[]): Promise<void> => {
    await kcat.produce(TOPIC, [...lines, 'no page view', 'page1|many|1|1']);
    sent.push(...lines);
  };
  const start = (): { readonly ranks: (deadlineMs?: number) => Promise<unknown>; readonly end: () => Promise<number | null> } => {
    const argv = fams.textArgv(...submit);
    const child = bed.spawnOperator(argv, { env: { NO_COLOR: '1' }, cwd: root });
    const output = { stdout: '', stderr: '' };
    child.stdout.on('data', (chunk: Buffer) => (output.stdout += chunk.toString()));
    child.stderr.on('data', (chunk: Buffer) => (output.stderr += chunk.toString()));
    const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
    return {
      ranks: () =>
        waitUntil('the ranking to include all records sent', TIMEOUT_MS, () => {
          const [actual, expected] = [JSON.stringify(printed(output.stdout)), JSON.stringify(ranking(sent))];
          const details = `exit ${String(child.exitCode)}\n${output.stdout.slice(-1500)}\n${output.stderr.slice(-5000)}`;
          return Promise.resolve(actual === expected || `got ${actual}, expected ${expected}; ${details}`);
        }),
      end: () => {
        child.kill('SIGINT');
        return ended;
      },
    };
  };

  beforeAll(async () => {
    await appendFile(fams.inventory, block('yaml'));
    mkdirSync(join(root, 'src/main/java'), { recursive: true });
    writeFileSync(join(root, 'src/main/java/WebPagePopularityValueCalculator.java'), block('java'));
    writeFileSync(join(root, 'pom.xml'), block('xml'));
  });

  it('is built and given credentials by the documented commands', async () => {
    const commands = block('sh').trim().split('\n');
    submit = commands.pop()?.split(' ').slice(1) ?? [];
    expect(submit[0]).toBe('submit');
    for (const command of commands) {
      const [program = '', ...argv] = command.split(' ');
      if (program !== 'fams-ops') execFileSync(program, argv, { cwd: root });
      else {
        const output = await bed.operator(fams.argv(...argv), { cwd: root, timeoutMs: TIMEOUT_MS });
        expect(output.code, output.stdout + output.stderr).toBe(0);
      }
    }
    await fams.succeed('launch');
    await clientCertificate(bed);
  });

  it('ranks the pages, also after a host is lost and after resubmission', async () => {
    await send(views(1000));
    const first = start();
    await first.ranks();
    await send(views(500));
    await first.ranks();
    // A jar may contain secrets.
    for (const host of [1, 2]) {
      const { stdout } = await bed.exec(host, ['find', '/home/fams', '/tmp', '-name', 'ranking-1.jar', '-printf', '%m ']);
      expect(stdout).toMatch(/^([0-7]{2}[01] )+$/);
    }
    await bed.kill(2);
    await send(views(700));
    await first.ranks();
    expect(await first.end()).toBe(130);

    await send(views(300));
    const second = start();
    await second.ranks();
    expect(await second.end()).toBe(130);
  });
});
