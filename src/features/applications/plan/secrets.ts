// Compares the secrets on the operator's machine with those on an application's host.
import { refusal, type AppError } from '../../../errors/app-error.js';
import { quoteShellArg } from '../../../errors/shell-quote.js';
import type { Cluster } from '../../../model/cluster.js';
import { actionHead, type Action } from '../../../model/plan/action.js';
import { secretReplacementConsequences, withConsequences } from '../../../plan/access-consequences.js';
import { describeEncryptedSecret } from '../../../util/encrypted-secrets.js';
import { sha256 } from '../../../util/sha256.js';
import { formatList } from '../../../util/text.js';
import { secretVariablesOf } from '../model/settings.js';
import { textOnHost } from '../model/state.js';
import type { DeployedApplication } from './deployed.js';
import { secretNamesIn } from './launcher-files.js';
import { howToSetSecrets, secretsOf } from '../../../model/queries/secrets.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The start script sources the file. */
export const secretsTextOf = (variables: Readonly<Record<string, string>>, env: Environment): string =>
  Object.entries(variables)
    .map(([name, source]) => `export ${name}=${quoteShellArg(env[source] ?? '')}\n`)
    .toSorted()
    .join('');

export interface SecretsPlan {
  readonly actions: readonly Action[];
  readonly refusals: readonly AppError[];
  /** The hash of the secrets file once the actions have run; undefined if there is none. */
  readonly sha256: string | undefined;
}

/** CI gives a secret that it lacks an empty value, and a file of SOPS that was loaded as it is has the ciphertext. */
function faultOf(value: string | undefined): readonly { readonly problem: string; readonly todo: string }[] {
  if (value?.trim() === '') return [{ problem: 'is empty', todo: 'Set it to the secret, then run the same command again.' }];
  const problem = value?.startsWith('ENC[') === true ? 'is still encrypted' : describeEncryptedSecret(value ?? '');
  return problem === null ? [] : [{ problem, todo: 'Decrypt it first, as with "sops exec-env".' }];
}

/** A colleague who has none of the variables can still launch, as long as the host has all the secrets. */
export function planSecrets({ application, placed, paths, host }: DeployedApplication, cluster: Cluster, env: Environment): SecretsPlan {
  const { instance } = placed;
  const variables = secretVariablesOf(application, cluster);
  const file = host?.secrets[paths.secrets];
  const deployed = file?.kind === 'there' ? (file.sha256 ?? '') : undefined;
  const unchanged = { actions: [], refusals: [], sha256: deployed };
  const sources = [...new Set(Object.values(variables))];
  const secrets = secretsOf(cluster, env);
  const unset = sources.filter((source) => secrets[source] === undefined);
  if (sources.length === 0 && deployed === undefined) return unchanged;
  const [unusable] = sources.flatMap((source) => faultOf(secrets[source]).map((fault) => ({ source, ...fault })));
  if (unusable !== undefined) {
    const problem = `Application ${application.name} needs ${unusable.source}, which ${unusable.problem}.`;
    return { ...unchanged, refusals: refusal('USAGE', problem, { where: { file: cluster.file }, todo: [unusable.todo] }) };
  }
  const deployedNames = secretNamesIn(textOnHost(host, paths.version) ?? '');
  if (unset.length > 0) {
    const hasAll = deployed !== undefined && deployedNames.join() === Object.keys(variables).toSorted().join();
    if (hasAll && unset.length === sources.length) return unchanged;
    const problem = `Application ${application.name} needs ${formatList(unset, 10)}, which ${unset.length === 1 ? 'is' : 'are'} not set here.`;
    const todo = [`${howToSetSecrets(cluster, formatList(unset, 10))}, then run the same command again.`];
    return { ...unchanged, refusals: refusal('USAGE', problem, { where: { file: cluster.file }, todo }) };
  }
  const wanted = sha256(secretsTextOf(variables, secrets));
  if (wanted === deployed) return unchanged;
  const summary = `${sources.length === 0 ? 'remove' : 'write'} the secrets of ${application.name}`;
  const action = { ...actionHead(instance.host.name, instance.component, 'application-secrets'), summary, path: paths.secrets, variables };
  // The host reports one hash for all values, so only an addition can be told from a replacement.
  const kept = Object.entries(variables).filter(([name]) => deployedNames.includes(name));
  const mayReplace = deployed !== undefined && kept.length > 0 && sha256(secretsTextOf(Object.fromEntries(kept), secrets)) !== deployed;
  const consequences = mayReplace ? secretReplacementConsequences(`the secrets of application ${application.name}`, cluster) : [];
  return { actions: [{ ...action, ...withConsequences(consequences) }], refusals: [], sha256: wanted };
}
