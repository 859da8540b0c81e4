// Programs that use Kafka with nothing but the file that client-config has written, one for each format.

export const KAFKAJS = `const { Kafka } = require('kafkajs');
const [, , file, topic, text] = process.argv;
const kafka = new Kafka({ ...require(file), logLevel: 0, retry: { retries: 3 } });
(async () => {
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic, messages: [{ value: text }] });
  await producer.disconnect();
  const consumer = kafka.consumer({ groupId: 'shop-kafkajs' });
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => { console.log(String(message.value)); if (String(message.value) === text) process.exit(0); } });
})().catch((error) => { console.error(error); process.exit(1); });
`;
export const PYTHON = `import importlib.util, sys
from confluent_kafka import Consumer, Producer
_, file, topic, text = sys.argv
spec = importlib.util.spec_from_file_location("written", file)
written = importlib.util.module_from_spec(spec)
spec.loader.exec_module(written)
failures = []
def heard(error, _):
    if error: failures.append(error)
producer = Producer({**written.settings, "message.timeout.ms": 20000, "error_cb": failures.append})
producer.produce(topic, text, callback=heard)
producer.flush()
if failures: sys.exit(str(failures))
consumer = Consumer({**written.settings, "group.id": "shop-python", "auto.offset.reset": "earliest"})
consumer.subscribe([topic])
while True:
    message = consumer.poll(60)
    if message is None or message.error(): sys.exit("nothing to read")
    print(message.value().decode())
    if message.value().decode() == text: break
consumer.close()
`;

/** Scripts that produce `$TEXT` to `$TOPIC` and consume it again, configured only by `$FILE`. */
export const CLIENTS: Readonly<Record<string, string>> = {
  java: `set -o pipefail
    tool() { "$KAFKA/bin/kafka-console-$1.sh" --bootstrap-server "$BROKERS" --topic "$TOPIC" --command-config "$FILE" "\${@:2}"; }
    echo "$TEXT" | tool producer 2>&1 | tee said; grep -qi 'exception' said && exit 1
    tool consumer --from-beginning --timeout-ms 60000 --max-messages 1`,
  kafkajs: `node kafkajs.cjs "$FILE" "$TOPIC" "$TEXT"`,
  python: `python3 python.py "$FILE" "$TOPIC" "$TEXT"`,
  kcat: `echo "$TEXT" | kcat -F "$FILE" -X message.timeout.ms=20000 -P -t "$TOPIC" && kcat -F "$FILE" -C -t "$TOPIC" -o beginning -e -q`,
};

export const KAFKAJS_TICKS = `const producer = new (require('kafkajs').Kafka)({ ...require(process.env.FILE), logLevel: 1 }).producer();
producer.connect().then(async () => {
  for await (const value of require('readline').createInterface(process.stdin)) await producer.send({ topic: 'ticks', messages: [{ value }] });
});`;

/** Scripts that produce each line of their input to `ticks`. They print no error, unless a connection fails. */
export const TICKERS: Readonly<Record<string, string>> = {
  java: '"$KAFKA/bin/kafka-console-producer.sh" --bootstrap-server "$BROKERS" --topic ticks --command-config "$FILE"',
  // kafkajs sets a timer in the past whenever it is not throttled.
  kafkajs: 'node --disable-warning=TimeoutNegativeWarning ticks.cjs',
  python: `python3 -c 'import os, runpy, sys, confluent_kafka
producer = confluent_kafka.Producer(runpy.run_path(os.environ["FILE"])["settings"])
for line in sys.stdin: producer.produce("ticks", line.strip()); producer.flush(5)'`,
  // kcat reads its input in blocks of 1 KiB.
  kcat: `while read -r line; do printf '%s%1024s\\n' "$line"; done | kcat -q -F "$FILE" -P -t ticks`,
};

/** Node.js and Python load a file based on its extension. */
export const EXTENSIONS: Readonly<Record<string, string>> = { kafkajs: 'cjs', python: 'py' };
