// The login of a user with an access token. Its client id and secret belong to the identity provider, so the config gets placeholders.
import { readSigningKeyStatus } from '../../kafka/live.js';
import { notReady, type LoginRequest, type PreparedLogin } from './login.js';

/** The token endpoint comes from a broker, because the provider need not be reachable from this machine. @throws AppError NOT_READY */
export async function tokenLogin({ user, brokers, observation: { resolved }, live }: LoginRequest): Promise<PreparedLogin> {
  const statuses = await Promise.all(brokers.map((host) => readSigningKeyStatus(resolved.cluster, host, live).catch(() => null)));
  const tokenEndpoint = statuses.map((status) => status?.tokenEndpoint ?? '').find((url) => /^https?:\/\/[\x21-\x7e]+$/.test(url));
  if (tokenEndpoint === undefined)
    throw notReady(user.name, "no broker knows the provider's token endpoint").withTodo(
      'Run "fams-ops verify --only kafka.oauth" for the reason.',
    );
  return {
    login: { tokenEndpoint, providerCa: resolved.trust?.providerCa?.certificates ?? '' },
    test: null,
    todo: "Replace CLIENT_ID and CLIENT_SECRET in it with the application's credentials at the identity provider.",
    keepsExistingFile: true,
  };
}
