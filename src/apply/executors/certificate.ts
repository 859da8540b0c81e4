// Issues a certificate from the cluster CA in memory and writes it to its host.
import type { IssuedCertificate } from '../../certificates/issue.js';
import { certificatesIn } from '../../certificates/parse.js';
import { AppError } from '../../errors/app-error.js';
import { findGeneratedCaKey } from '../new-pki.js';
import { sequentialExecutor, type ClusterActionContext, type ExecutorResult, type ExecutorContext } from './executor.js';
import { readSecretFromHosts } from './secret.js';
import type { PlannedCertificate } from '../../model/membership.js';
import { writeFiles } from './script-results.js';

export const certificateExecutor = sequentialExecutor<'certificate'>(writeCertificate);

type CaSource = Pick<ClusterActionContext, 'resolved' | 'live'>;

export async function writeCertificate(
  planned: PlannedCertificate,
  context: ExecutorContext & { readonly cluster: CaSource },
): Promise<ExecutorResult> {
  const { path, publicPath, name, address, advertised, formerName, since, until, derived } = planned;
  const { deriveCa, issueCertificate } = await import('../../certificates/issue.js');
  const ca = await loadCa(context.cluster);
  const request = { name, address, advertised, formerName, from: new Date(since), until: new Date(until) };
  const { certificate, key } = await issueCertificate(ca, request);
  const issueDerived = async (purpose: string): Promise<string> => {
    const separateCa = await deriveCa(ca, purpose);
    const issued = await issueCertificate(separateCa, request);
    return issued.key + issued.certificate + separateCa.certificate;
  };
  const certificates = [certificate, ...certificatesIn(ca.certificate).slice(1)].join('');
  // Write the public certificate file last: its presence is taken as proof that the private key file exists.
  return writeFiles(context, [
    ...(derived === undefined ? [] : [{ path: derived.path, mode: '600', text: await issueDerived(derived.ca) }]),
    { path, mode: '600', text: key + certificates },
    { path: publicPath, mode: '644', text: certificates },
  ]);
}

export async function loadCa({ resolved, live }: CaSource): Promise<IssuedCertificate> {
  const { certificates = '', key: sha256 = null } = resolved.trust?.authority ?? {};
  const key = sha256 === null ? null : ((await findGeneratedCaKey(sha256)) ?? (await readSecretFromHosts(sha256, { ...resolved, live })));
  if (key === null)
    throw new AppError('COMMAND_FAILED', 'No reachable host has the CA private key.', {
      todo: ['Bring the controller hosts back online, then run the same command again.'],
    });
  return { certificate: certificates, key };
}
