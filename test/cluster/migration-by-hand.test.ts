// Follows docs/upgrade.md for a Kafka 0.8.2.1 cluster that a shell script has set up, as in the article.
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, it } from 'vitest';
import { describeCluster } from '../support/bed/cluster-fixture.js';
import { Fams } from '../support/bed/fams.js';
import { adminKcatFlags } from '../support/clients/kafka-4-client.js';
import { kafkaBundle } from '../support/clients/kafka-jars.js';
import { Kcat } from '../support/clients/kcat.js';
import { fromManual } from '../support/manual/manual-page.js';
import { KAFKA_4 } from '../support/bed/streaming-generations.js';

const HOSTS = [1, 2, 3];
const SCRIPT = fileURLToPath(new URL('../../bench/by-hand.sh', import.meta.url));
const TOPIC = 'by-hand';
/** The page says what a Kafka 0.8 source needs instead. */
const FOR_KAFKA_0_8: Readonly<Record<string, string>> = {
  'old1:9093': '192.168.1.1:9092',
  '--command-config': '--zookeeper',
  'client.properties': '192.168.1.1:2181',
};

describeCluster('migration of a cluster built by hand', { hosts: HOSTS.length, generation: KAFKA_4, deploy: 'nothing' }, ({ bed }) => {
  const [next, source] = [new Fams(bed, 'next'), new Kcat(bed, HOSTS)];

  beforeAll(async () => {
    const { archive } = await kafkaBundle();
    const addresses = HOSTS.map((host) => bed.address(host));
    const built = await bed.operator([SCRIPT, bed.keyFile, bed.knownHostsFile, archive, ...addresses], { timeoutMs: 300_000 });
    expect(built.code, built.stderr).toBe(0);
    await next.succeed('init', '--kafka', '4', '--name', 'next', ...addresses);
    await appendFile(next.inventory, `ssh: { identityFile: ${bed.keyFile} }\n`);
    await next.succeed('provision');
  });

  it('copies the records in two rounds, and a group continues where it was', async () => {
    const dir = join(bed.home, 'move');
    const [, , ...words] = fromManual('upgrade.md', 'backup ./move --bootstrap-server old1:9093 --command-config client.properties');
    const flags = words.map((word) => FOR_KAFKA_0_8[word] ?? word);
    const round = async (name: string, ...restoreFlags: readonly string[]): Promise<void> => {
      await source.produceKeyed(
        TOPIC,
        Array.from({ length: 20_000 }, (_, i) => `${name}-${i}:${'x'.repeat(200)}`),
      );
      await new Fams(bed, 'none').succeed('backup', dir, ...flags);
      await next.succeed('restore', dir, '--yes', ...restoreFlags);
    };
    await round('first', '--staging');
    const offsets = (await source.ends(TOPIC, 3)).map((end, partition) => `/consumers/billing/offsets/${TOPIC}/${partition}:${end}`);
    const commit = `cd by-hand && printf '%s\\n' "$@" >offsets && java -cp 'libs/*' kafka.tools.ImportZkOffsets --zkconnect ${bed.address(1)}:2181 --input-file offsets`;
    expect((await bed.user(1, ['sh', '-c', `cd && ${commit}`, 'sh', ...offsets])).code).toBe(0);
    await round('second');

    const security = await adminKcatFlags(bed, 'next');
    expect(await new Kcat(bed, HOSTS, 9094, security).dump(TOPIC, false)).toEqual(await source.dump(TOPIC, false));
    const consume = ['-e', '-q', '-f', '%k,', '-G', 'billing', TOPIC];
    const { stdout } = await bed.operator(['kcat', '-b', `${bed.address(1)}:9094`, ...security, ...consume], { timeoutMs: 180_000 });
    const keys = stdout.split(',').slice(0, -1);
    expect([keys.length, keys.every((key) => key.startsWith('second-'))]).toEqual([20_000, true]);
  });
});
