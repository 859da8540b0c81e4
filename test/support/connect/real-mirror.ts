// The mirror's contract on two real clusters, with independent clients and Kafka's tools.
import { z } from 'zod';
import { RECORDS_CONNECTOR } from '../../../src/features/mirror/model/names.js';
import type { Bed } from '../bed/bed.js';
import type { ContractPair } from '../contracts/mirror-contract.js';
import type { Site } from './mirror-pair.js';
import { waitUntil } from '../runner/wait-until.js';

/** Arguments: topic, records as JSON, and how the transaction ends, if there is one. */
const PRODUCE = `
import json, os
from confluent_kafka import Producer
topic, records, end = sys.argv[1:]
producer = Producer({**config, 'compression.type': 'zstd', 'message.max.bytes': 10000000, **({'transactional.id': 'shop-contract'} if end else {})})
if end: producer.init_transactions(); producer.begin_transaction()
failures = []
for record in json.loads(records):
    value = None if record['value'] is None else f"{record['value']} {os.urandom(record.get('bytes', 0) // 2).hex()}"
    producer.produce(topic, value, str(record['key']) if 'key' in record else None, on_delivery=lambda error, _: error and failures.append(error))
if producer.flush(60) or failures: sys.exit(str(failures))
if end: producer.commit_transaction() if end == 'committed' else producer.abort_transaction()
`;

/** Arguments: topic, and the offset before which to delete. Without it, the topic is deleted and created again. */
const DELETE = `
from confluent_kafka import TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
admin, topic = AdminClient(config), sys.argv[1]
if len(sys.argv) > 2: [one.result() for one in admin.delete_records([TopicPartition(topic, 0, int(sys.argv[2]))]).values()]
else:
    admin.delete_topics([topic])[topic].result()
    admin.create_topics([NewTopic(topic, 1)])[topic].result()
`;

const offsetsSchema = z.object({
  offsets: z.array(z.object({ partition: z.object({ topic: z.string() }), offset: z.object({ offset: z.number() }).catchall(z.number()) })),
});

export const EVENTUALLY_MS = 240_000;

/** The REST resource of the connector that copies records to this site. */
export function recordsConnector(bed: Bed, { host, name }: Site) {
  async function rest(method: string, path: string, body?: object): Promise<string> {
    const { stdout: pem } = await bed.exec(host, ['cat', `/home/fams/.fams-ops/${name}/run/connect-rest.pem`]);
    const url = `https://${bed.address(host)}:8083/connectors/${RECORDS_CONNECTOR}/${path}`;
    const script = 'cat > rest.pem && curl -sS --fail-with-body --cert rest.pem --cacert rest.pem -H "Content-Type: application/json" "$@"';
    const args = ['-X', method, url, ...(body === undefined ? [] : ['-d', JSON.stringify(body)])];
    const { code, stdout, stderr } = await bed.operator(['sh', '-c', script, 'sh', ...args], { cwd: bed.home, input: pem });
    if (code !== 0) throw new Error(`${method} ${path}: ${stderr}${stdout}`);
    return stdout;
  }
  const offsets = async (topic: string) =>
    offsetsSchema
      .parse(JSON.parse(await rest('GET', 'offsets')))
      .offsets.flatMap(({ partition, offset }) => (partition.topic === topic ? [offset] : []));
  return { rest, offsets };
}

/** The user `shop` needs `manage` on the topics. */
export function realMirror(bed: Bed, east: Site, west: Site): ContractPair {
  const read = (site: Site, topic: string, format: string): Promise<readonly string[]> =>
    site.kcat(['-C', '-t', topic, '-o', 'beginning', '-e', '-q', '-Z', '-f', format]);
  const produce: ContractPair['produce'] = (topic, records, transaction) =>
    east.python(PRODUCE, topic, JSON.stringify(records), transaction ?? '');
  return {
    produce,
    deleteRecords: (topic, before) => east.python(DELETE, topic, String(before)),
    async truncate(topics) {
      await east.fams.succeed('stop', 'kafka', '--yes', '--allow', 'downtime');
      const script = 'for topic; do cd ~/kafka-logs/"$topic"-0 && rm 0* leader-epoch-checkpoint || exit; done';
      const { code, stderr } = await bed.user(east.host, ['sh', '-c', script, 'sh', ...topics]);
      if (code !== 0) throw new Error(stderr);
      await east.fams.run('start', 'kafka');
    },
    recreate: (topic) => east.python(DELETE, topic),
    compactAway: (topic, key, filler) =>
      waitUntil(`key ${key} to be compacted away`, EVENTUALLY_MS, async () => {
        await produce(topic, [{ key: filler, value: filler }]);
        return !(await read(east, topic, '%k\n')).includes(String(key)) || 'it is still there';
      }),
    setStandbyLimit: (topic, bytes) => west.tool('configs', ['--alter', '--topic', topic, '--add-config', `max.message.bytes=${bytes}`]),
    setWorkers: (state) => west.fams.run(state === 'running' ? 'start' : 'stop', 'connect', '--yes'),
    copies: async (topic) => (await read(west, topic, '%s\n')).map((value) => (value === 'NULL' ? null : parseInt(value))),
    position: async (topic) => (await recordsConnector(bed, west).offsets(topic))[0],
    eventually: (assertions) => waitUntil('the mirror', EVENTUALLY_MS, () => assertions().then(() => true)),
  };
}
