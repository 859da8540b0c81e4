// Has the secret of a Spark 4 cluster of release 0.4.0 replaced. Its processes use version 1 of the key exchange, which cannot talk to version 2, so they
// must restart together, as a new secret makes them do.
import { refusal, type AppError } from '../../errors/app-error.js';
import type { FactsByHost } from '../../model/facts.js';
import type { ResolvedCluster } from '../../model/resolved.js';

/** 64 digits and a newline. Later secrets also have a prefix. */
const UNPREFIXED_BYTES = 65;

export function unprefixedSecretRefusals({ cluster, placed }: ResolvedCluster, facts: FactsByHost): readonly AppError[] {
  if (!cluster.software.spark.version.startsWith('4.')) return [];
  const isKept = placed.some(({ instance, layout: { secret } }) => {
    const file = secret && facts.get(instance.host.name)?.secrets[secret.path];
    return file?.kind === 'there' && file.sha256 === secret?.sha256 && file.bytes === UNPREFIXED_BYTES;
  });
  if (!isKept) return [];
  return refusal('DATA_REFUSED', 'The Spark secret is from an earlier release of fams-ops, and must be replaced once.', {
    todo: ['Run "fams-ops launch --new-secret". It restarts all of Spark together, which ends submitted applications.'],
  });
}
