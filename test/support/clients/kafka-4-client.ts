// Clients for a Kafka 4 test bed: one with the admin certificate, and unauthenticated ones.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Bed } from '../bed/bed.js';
import { KAFKA_4, type StreamingGeneration } from '../bed/streaming-generations.js';

/** Copies the CA certificate, and the key and certificate of fams-ops, to the operator's side. @returns their paths */
export async function clientCertificate(bed: Bed, cluster = 'fams', host = 1): Promise<{ readonly ca: string; readonly own: string }> {
  const dir = join(bed.home, 'entry');
  await mkdir(dir, { recursive: true });
  const copy = async (name: string): Promise<string> => {
    const { code, stdout, stderr } = await bed.exec(host, ['cat', `/home/fams/.fams-ops/${cluster}/conf/${name}`]);
    if (code !== 0) throw new Error(stderr);
    await writeFile(join(dir, name), stdout, { mode: 0o600 });
    return join(dir, name);
  };
  return { ca: await copy('ca.crt'), own: await copy('fams-ops.pem') };
}

/** kcat flags for connecting to the internal listener with the admin certificate. */
export async function adminKcatFlags(bed: Bed, cluster = 'fams', host = 1): Promise<readonly string[]> {
  await clientCertificate(bed, cluster, host);
  return adminFlags(bed);
}

/** kcat with full access to the first broker, on either generation. */
export const kcatCommandOf = async (bed: Bed, generation: StreamingGeneration): Promise<readonly string[]> =>
  generation === KAFKA_4
    ? ['kcat', '-b', `${bed.address(1)}:9094`, ...(await adminKcatFlags(bed))]
    : ['kcat', '-b', `${bed.address(1)}:9092`, ...generation.kcat];

/** As `adminKcatFlags`, but usable only after `clientCertificate`. */
export function adminFlags(bed: Bed): readonly string[] {
  const [ca, own] = [join(bed.home, 'entry', 'ca.crt'), join(bed.home, 'entry', 'fams-ops.pem')];
  const settings = [
    'security.protocol=ssl',
    `ssl.ca.location=${ca}`,
    `ssl.certificate.location=${own}`,
    `ssl.key.location=${own}`,
    'message.timeout.ms=60000',
  ];
  return settings.flatMap((setting) => ['-X', setting]);
}

/** Returns the protocols and ports on which an unauthenticated client got a response; it should be empty. */
export async function unauthenticatedAccess(bed: Bed, host: number, ports: readonly number[]): Promise<readonly string[]> {
  const protocols = ['plaintext', 'ssl'];
  const tried = ports.flatMap((port) =>
    protocols.map(async (way) => {
      const settings = ['-X', `security.protocol=${way}`, '-X', 'enable.ssl.certificate.verification=false'];
      const { code } = await bed.operator(['kcat', '-b', `${bed.address(host)}:${port}`, ...settings, '-m', '5', '-L'], {
        timeoutMs: 60_000,
      });
      return code === 0 ? [`${way} on ${port}`] : [];
    }),
  );
  return (await Promise.all(tried)).flat();
}
