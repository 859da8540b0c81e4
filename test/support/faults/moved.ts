// What happens to the hosts of a Kafka 4 cluster while it is switched off: new addresses and expired certificates.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { issueCertificate } from '../../../src/certificates/issue.js';
import { certificatesIn, isoDate, privateKeyIn } from '../../../src/certificates/parse.js';
import { DAY_MS } from '../../../src/util/units.js';
import type { Bed, Exit } from '../bed/bed.js';

const BASE = '/home/fams/.fams-ops/fams';

export async function stdoutOf(command: Promise<Exit>): Promise<string> {
  const { code, stdout, stderr } = await command;
  if (code !== 0) throw new Error(`exit ${code}: ${stderr}`);
  return stdout;
}

/** Gives a running host only the addresses of these host numbers, until its next boot. The operator knows its key there. */
export async function changeAddress(bed: Bed, host: number, ...numbers: readonly number[]): Promise<void> {
  const addresses = numbers.map(bed.address);
  const script = 'ip -4 addr flush dev eth0; for address; do ip addr add "$address/24" dev eth0; done';
  await stdoutOf(bed.network(host, ['sh', '-ec', script, 'sh', ...addresses]));
  await stdoutOf(bed.operator(['ip', 'neigh', 'flush', 'all']));
  const key = (await readFile(join(bed.dir, `h${host}`, 'key.pub'), 'utf8')).trim();
  const others = (await readFile(bed.knownHostsFile, 'utf8')).split('\n').filter((line) => !addresses.includes(line.split(' ')[0] ?? ''));
  await writeFile(bed.knownHostsFile, [...addresses.map((address) => `${address} ${key}`), ...others].join('\n'));
}

/** Does what cron or systemd does after a boot. The services may fail to start. */
export const startAtBoot = (bed: Bed, host: number): Promise<unknown> =>
  Promise.all(['controller', 'kafka'].map((component) => bed.user(host, ['sh', `${BASE}/bin/service.sh`, 'boot', BASE, component])));

/** Replaces the certificates of a controller's host with ones that expired yesterday. */
export async function expireCertificates(bed: Bed, host: number, address = bed.address(host)): Promise<void> {
  const authority = await stdoutOf(bed.user(host, ['cat', `${BASE}/conf/ca.crt`, `${BASE}/conf/authority.pem`]));
  const ca = { certificate: certificatesIn(authority)[0] ?? '', key: privateKeyIn(authority) ?? '' };
  const from = new Date(Date.now() - 3 * DAY_MS);
  const until = new Date(Date.now() - DAY_MS);
  for (const name of ['node', 'fams-ops']) {
    const { certificate, key } = await issueCertificate(ca, { name, address: name === 'node' ? address : null, from, until });
    await stdoutOf(bed.user(host, ['tee', `${BASE}/conf/${name}.pem`], { input: key + certificate }));
    await stdoutOf(bed.user(host, ['tee', `${BASE}/conf/${name}.crt`], { input: certificate }));
  }
  const configs = [`${BASE}/conf/server.properties`, `${BASE}/conf/controller.properties`];
  await stdoutOf(bed.user(host, ['sed', '-i', `s/ until [-0-9]*, / until ${isoDate(until.getTime())}, /`, ...configs]));
}
