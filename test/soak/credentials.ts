// Operations on the credential of a user that the steady clients do not use: a supplied password, its own certificate or an issued one.
import { readFileSync } from 'node:fs';
import { sendWith } from '../support/clients/application-clients.js';
import type { SoakCluster } from './cluster.js';
import { CREDENTIALS, MOVING_PASSWORD_ENV, MOVING_TOPIC, MOVING_USER, movingSubject, type DesiredState } from './inventory.js';
import type { Command, Operation } from './operations.js';

/** The certificate listener opens or closes with a rolling restart. */
const PROVISION_LINES = 18;

const configOf = (cluster: SoakCluster, { credentialRevision }: DesiredState, suffix = ''): string =>
  cluster.clientProperties(`${MOVING_USER}-${credentialRevision}${suffix}`);

/** Sends a record with Kafka's Java client. */
async function expectAccess(cluster: SoakCluster, config: string, isAllowed: boolean): Promise<void> {
  const { code, stderr } = await sendWith(cluster.bed, 'java', config, MOVING_TOPIC, 'probe');
  if ((code === 0) !== isAllowed) throw new Error(`${config} ${isAllowed ? `does not work: ${stderr}` : 'still works'}`);
}

const writeConfig = (state: DesiredState, suffix = ''): Command => ({
  args: (cluster) => ['client-config', '--user', MOVING_USER, '--output', configOf(cluster, state, suffix)],
  state,
  lines: 1,
  confirm: async (cluster) => {
    const config = configOf(cluster, state, suffix);
    const text = readFileSync(config, 'utf8').replaceAll('\\n\\\n', '\n');
    if (state.credential === 'issued') cluster.canaries.addPrivateKeys(`key of ${MOVING_USER}`, text);
    await expectAccess(cluster, config, true);
  },
});

function supplyCredential(cluster: SoakCluster, state: DesiredState): void {
  if (state.credential === 'password') cluster.setSecret(MOVING_PASSWORD_ENV, cluster.canaries.create(`password of ${MOVING_USER}`));
  if (state.credential === 'own') cluster.certificates.issueClient(MOVING_USER, movingSubject(state));
}

/** To the same kind, this replaces a password or shuts out a certificate. */
export const changeCredential: Operation = (state, random) => {
  const next = { ...state, credential: random.pick(CREDENTIALS), credentialRevision: state.credentialRevision + 1 };
  // An inventory with a password has no revision, so it may be an old one, and --remove-user may have removed that login before.
  const needsConfirmation = next.credential === 'password' && state.credential !== null;
  const provision: Command = {
    args: () => ['provision', '--remove-user', MOVING_USER, ...(needsConfirmation ? ['--yes'] : [])],
    state: next,
    lines: PROVISION_LINES,
    prepare: (cluster) => supplyCredential(cluster, next),
    // The config for an own certificate refers to a file that the next one overwrites.
    confirm: (cluster) =>
      state.credential === null || (state.credential === 'own' && next.credential === 'own')
        ? undefined
        : expectAccess(cluster, configOf(cluster, state), false),
  };
  const title = `change the credential of ${MOVING_USER} from ${state.credential ?? 'none'} to ${next.credential}`;
  if (next.credential !== 'issued') return { title, commands: [provision, writeConfig(next)] };
  const renew = writeConfig(next, '-renewed');
  const confirm = async (cluster: SoakCluster): Promise<void> => {
    await renew.confirm?.(cluster);
    await expectAccess(cluster, configOf(cluster, next), true);
  };
  return { title: `${title}, and renew it`, commands: [provision, writeConfig(next), { ...renew, confirm }] };
};

/** After a CA rotation or the loss of a host. */
export const expectCredentialWorks = (cluster: SoakCluster, state: DesiredState): Promise<void> =>
  state.credential === null ? Promise.resolve() : expectAccess(cluster, configOf(cluster, state), true);
