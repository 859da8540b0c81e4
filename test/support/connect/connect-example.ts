// The example of docs/connect.md on a test bed of three hosts, with a PostgreSQL server.
import { execa } from 'execa';
import { parse } from 'yaml';
import { z } from 'zod';
import { CONNECT_FIELDS } from '../../../src/features/connect/inventory/schema.js';
import type { Bed } from '../bed/bed.js';
import type { Fams } from '../bed/fams.js';
import type { TestInventory } from '../bed/inventory.js';
import { manualBlocks } from '../manual/manual-page.js';
import type { Postgres } from './postgres.js';
import type { HttpResponse, HttpRequest } from '../../../src/wire/http-json.js';

export const CONNECT_PAGE = 'connect.md';
export const FIRST_PASSWORD = 'change-me';
export const ORDERS_TOPIC = 'db.public.orders';

const list = z.array(z.string()).optional();
const exampleSchema = z.object({
  hosts: z.array(z.object({ address: z.string(), roles: z.array(z.string()) })),
  users: z.array(z.object({ name: z.string(), manage: list, read: list })),
  connect: z.object(CONNECT_FIELDS).required({ plugins: true, connectors: true }),
});

export const exampleIn = (yaml: string): z.output<typeof exampleSchema> => exampleSchema.parse(parse(yaml));

export const CONNECT_EXAMPLE = exampleIn(manualBlocks(CONNECT_PAGE, 'yaml')[0] ?? '');

export const CONNECT_INVENTORY: TestInventory = {
  ...CONNECT_EXAMPLE,
  connect: { ...CONNECT_EXAMPLE.connect, heap: '300m' },
  access: 'closed',
  streaming: false,
  // Killed workers would be reported for 15 minutes.
  verify: { 'host.service': { warnRestarts: 1000, steadySeconds: 5 } },
};

export async function createExampleDatabases(postgres: Postgres): Promise<void> {
  await postgres.create('shop');
  await postgres.sql('shop', manualBlocks(CONNECT_PAGE, 'sql')[0] ?? '');
}

/** The bed has no route to a Maven repository, so the downloads run outside it. */
export async function downloadSoftware(fams: Fams): Promise<void> {
  const [node = '', ...args] = fams.argv('bundle');
  await execa(node, args);
}

/** Ends the worker's JVM, and with `supervisor` also the process that would start it again. */
export async function killWorker(bed: Bed, host: number, ...also: readonly 'supervisor'[]): Promise<void> {
  const files = [...also.map(() => 'connect.pid'), 'connect.child'];
  const script = 'cd ~/.fams-ops/fams/run && for file; do read -r pid _ <"$file"; kill -9 "$pid" || exit; done';
  const { code, stderr } = await bed.user(host, ['sh', '-c', script, 'sh', ...files]);
  if (code !== 0) throw new Error(`could not kill the worker of host ${host}: ${stderr}`);
}

export async function hostOfSourceTask(fams: Fams): Promise<number> {
  const { tasks } = (await fams.run('connectors', 'show', 'orders-db')).result;
  return Number(tasks[0]?.worker?.split('.').at(-1));
}

export type RestRequest = Pick<HttpRequest, 'method' | 'path' | 'body'>;

/** Sends a request to the worker on host 1. @param pem a file with the key, the certificate and the CA */
export async function sendWithCurl(bed: Bed, pem: string, { method, path, body }: RestRequest): Promise<HttpResponse> {
  const data = body === undefined ? [] : ['-H', 'Content-Type: application/json', '-d', JSON.stringify(body)];
  const url = `https://${bed.address(1)}:8083${path}`;
  const { stdout } = await bed.operator(['curl', '-s', '--cacert', pem, '--cert', pem, '-X', method, '-w', '%{http_code}', ...data, url]);
  return { status: Number(stdout.slice(-3)), text: stdout.slice(0, -3) };
}
