// Checks SSH keys, the agent and known host keys without connecting to any host.
import { AppError } from '../../errors/app-error.js';
import type { AvailableCredentials } from '../../hosts/ssh/login/available-credentials.js';
import type { Cluster, HostName } from '../../model/cluster.js';
import type { FlowOptions } from '../../run/options.js';
import type { DoctorFinding } from './finding.js';
import { pluralize } from '../../util/text.js';
import { secretsOf } from '../../model/queries/secrets.js';

type AuthMethodsByHost = ReadonlyMap<HostName, AvailableCredentials>;

/** @param hasInventory true if the hosts come from an inventory; only then are SSH host keys checked */
export async function checkSshSetup(cluster: Cluster, hasInventory: boolean, options: FlowOptions): Promise<readonly DoctorFinding[]> {
  try {
    const methods = await readAuthMethods(cluster, options);
    const openSsh = await checkOpenSsh(cluster, options);
    if (openSsh !== null && methods.size === 0) return [openSsh];
    return [loginFinding(methods), ...(hasInventory ? [hostKeysFinding(methods)] : [])];
  } catch (error) {
    // An SSH config file is invalid or unsupported, or ssh is missing.
    if (!(error instanceof AppError)) throw error;
    const location = error.where.file === undefined ? '' : `${error.where.file}: `;
    return [{ id: 'login', status: 'crit', message: `${location}${error.message}`, fix: error.todo.join(' ') }];
  }
}

/** Null if no host has `connection: openssh`. Only a login shows which credentials and host keys ssh has. */
async function checkOpenSsh({ hosts }: Cluster, { env, signal }: FlowOptions): Promise<DoctorFinding | null> {
  const host = hosts.find(({ connection }) => connection === 'openssh');
  if (host === undefined) return null;
  const { openSshUserOf } = await import('../../hosts/openssh/connector.js');
  const message = `ssh is installed and would log in to ${host.name} as ${await openSshUserOf(host, env, signal)}; fams-ops check tries that`;
  return { id: 'login', status: 'ok', message, fix: '' };
}

async function readAuthMethods(cluster: Cluster, { env, questions }: FlowOptions): Promise<AuthMethodsByHost> {
  const { createSshCredentialsLookup } = await import('../../hosts/ssh/login/available-credentials.js');
  const read = createSshCredentialsLookup(env, questions, secretsOf(cluster, env));
  const methods = new Map<HostName, AvailableCredentials>();
  for (const host of cluster.hosts) if (host.connection === 'ssh') methods.set(host.name, await read(host));
  return methods;
}

/** Reports the worst SSH login check result across the hosts, naming the host only if the results differ. */
function loginFinding(methods: AuthMethodsByHost): DoctorFinding {
  const results = [...methods].map(([host, each]) => ({ host, ...judgeAuthMethods(each) }));
  const worst = results.find(({ status }) => status === 'crit') ?? results.find(({ status }) => status === 'warn') ?? results[0];
  if (worst === undefined) return { id: 'login', status: 'ok', message: 'no host in the inventory uses SSH', fix: '' };
  const { host, status, message, fix } = worst;
  const allEqual = results.every((other) => other.message === message);
  return { id: 'login', status, message: allEqual ? message : `${host}: ${message}`, fix };
}

function judgeAuthMethods({ user, keys, keysAreNamed, agent, password }: AvailableCredentials): Omit<DoctorFinding, 'id'> {
  const present = keys.filter(({ state }) => state !== 'absent');
  const ready = present.filter(({ state }) => state === 'open' || state === 'signed').map(({ file }) => file);
  const methods = [
    ...ready,
    ...(agent !== null && agent.keys > 0 ? [`an agent with ${pluralize(agent.keys, 'key')}`] : []),
    ...(password?.isSet === true ? [`the password in $${password.variable}`] : []),
  ];
  const unusable = keys.find(({ state }) => state === 'unusable' || (keysAreNamed && state === 'absent'));
  const problem = unusable && `${unusable.file} ${unusable.state === 'absent' ? 'does not exist' : `cannot be used: ${unusable.why}`}`;
  if (methods.length > 0) {
    const message = [`as ${user} with ${methods.join(', ')}`, problem].filter(Boolean).join('; ');
    return { status: problem ? 'warn' : 'ok', message, fix: '' };
  }
  if (problem !== undefined)
    return { status: 'crit', message: problem, fix: 'Correct ssh.identityFile in the inventory, or IdentityFile in ~/.ssh/config.' };
  const startAgent = agent === null ? 'eval "$(ssh-agent)" && ' : '';
  const [locked] = present;
  if (locked !== undefined)
    return {
      status: 'warn',
      message: `${locked.file} is not loaded in an SSH agent, so every run prompts for its passphrase`,
      fix: `${startAgent}ssh-add ${locked.file}`,
    };
  if (password !== null)
    return { status: 'crit', message: `the password variable $${password.variable} is not set`, fix: `export ${password.variable}=...` };
  return {
    status: 'warn',
    message: `no SSH key or agent found; every run prompts for the password of ${user}`,
    fix: `ssh-keygen -t ed25519, then ssh-copy-id ${user}@HOST for each host`,
  };
}

function hostKeysFinding(methods: AuthMethodsByHost): DoctorFinding {
  const unknown = [...methods].filter(([, { keyIsKnown }]) => !keyIsKnown).map(([host]) => host);
  if (unknown.length === 0) return { id: 'host-keys', status: 'ok', message: 'all host keys are in known_hosts', fix: '' };
  const hostList = unknown.length > 3 ? `${unknown.slice(0, 3).join(', ')} and ${unknown.length - 3} more` : unknown.join(', ');
  const message = `no host key yet for ${hostList}. In a terminal, fams-ops asks you to confirm each key; otherwise pass --accept-new-host-keys once`;
  return { id: 'host-keys', status: 'ok', message, fix: '' };
}
