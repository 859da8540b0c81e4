// An HTTP service for the tests of instances, and a client that keeps asking all of its hosts.
import { execPath } from 'node:process';
import { createInterface } from 'node:readline';
import type { Bed } from '../bed/bed.js';
import type { Fams } from '../bed/fams.js';
import { writeBesideInventory } from './totals.js';

export const SERVICE = {
  name: 'api',
  type: 'command' as const,
  file: 'api',
  command: ['python3', 'api.py'],
  ready: { port: 3000, path: '/health' },
};

/** Responds with its version and the number of starts that its checkpoint has seen. With `confluent_kafka` beside it, it also copies `orders` to `copies`. */
const sourceOf = (version: string, prelude: string): string => `import http.server, json, os, signal, socket, threading, time
address = ""
${prelude}
signal.signal(signal.SIGTERM, signal.default_int_handler)
starts = os.environ["FAMS_OPS_CHECKPOINT"] + "/starts"
with open(starts, "a") as file: file.write(".")

class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(503 if os.path.exists("/tmp/sick") else 200)
        self.end_headers()
        self.wfile.write(b"${version} %d" % os.path.getsize(starts))
    def log_message(self, *args): pass

time.sleep(1)
threading.Thread(target=http.server.ThreadingHTTPServer((address, 3000), Handler).serve_forever, daemon=True).start()
while not os.path.exists("confluent_kafka"): time.sleep(1)

from confluent_kafka import Consumer, Producer
stopped = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopped.set())
kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_CONFIG"]))
consumer = Consumer({**kafka, "group.id": "api", "auto.offset.reset": "earliest", "enable.auto.offset.store": False})
producer = Producer(kafka)
consumer.subscribe(["orders"])
while not stopped.is_set():
    record = consumer.poll(0.5)
    if record is None or record.error(): continue
    producer.produce("copies", record.value(), socket.gethostname())
    producer.flush()
    consumer.store_offsets(record)
consumer.close()
`;

/** @param prelude Python code that runs first */
export const writeService = (fams: Fams, version: string, prelude = ''): void =>
  writeBesideInventory(fams, 'api/api.py', sourceOf(version, prelude));

const ASK = `
const ask = (host) => fetch('http://' + host + ':3000/health', { headers: { connection: 'close' }, signal: AbortSignal.timeout(5000) })
  .then((response) => (response.ok ? response.text() : 'down')).catch(() => 'down');
const round = async () => console.log((await Promise.all(process.argv.slice(1).map(ask))).join());`;

/** @returns `VERSION STARTS` or `down`, for each host */
export async function askService(bed: Bed, hosts: readonly number[]): Promise<readonly string[]> {
  const { stdout } = await bed.operator([execPath, '-e', `${ASK} round();`, ...hosts.map((host) => bed.address(host))]);
  return stdout.trim().split(',');
}

export interface ServiceWatch {
  readonly rounds: number;
  /** The rounds in which no host has responded. */
  readonly outages: number;
}

/** Asks all hosts ten times a second, from before `work` until after it. */
export async function watchService(bed: Bed, hosts: readonly number[], work: () => Promise<unknown>): Promise<ServiceWatch> {
  const loop = `${ASK} (async () => { for (;;) await Promise.all([round(), require('timers/promises').setTimeout(100)]); })();`;
  const client = bed.spawnOperator([execPath, '-e', loop, ...hosts.map((host) => bed.address(host))]);
  const rounds: string[] = [];
  const lines = createInterface({ input: client.stdout }).on('line', (line) => rounds.push(line));
  const nextRound = (): Promise<unknown> => new Promise((resolve) => lines.once('line', resolve));
  try {
    await nextRound();
    await work();
    await nextRound();
  } finally {
    client.kill();
  }
  return { rounds: rounds.length, outages: rounds.filter((round) => round.split(',').every((answer) => answer === 'down')).length };
}
