// Pure: the arguments of ssh. A value from the inventory is always the argument of an option, or follows `--`.
import { quoteShellArg } from '../../errors/shell-quote.js';
import type { ConnectTimeouts } from '../timing.js';
import type { OpenSshHop } from './hop.js';

export const sshOptions = (...options: readonly string[]): readonly string[] => options.flatMap((option) => ['-o', option]);

export const escapeSshTokens = (text: string): string => text.replaceAll('%', '%%');

/** The inventory rules refuse a path with quotes, backslashes or `${`, which not every release of ssh can escape. */
export const pathOption = (name: string, path: string): string => `${name}="${path}"`;

/** A client of the master at `socket`. It reads no config, and `ProxyCommand` keeps it from logging in by itself if the master is gone. */
export const clientArgs = (socket: string): readonly string[] => [
  ...['-F', '/dev/null', '-S', escapeSshTokens(socket)],
  ...sshOptions('ProxyCommand=false', 'BatchMode=yes'),
];

/** ssh requires a destination, but a client of a master does not use it. */
export const ANY_DESTINATION = 'fams-ops.invalid';

const IGNORED_USER_SETTINGS = [
  'ControlPersist=no',
  'ClearAllForwardings=yes',
  'ForwardAgent=no',
  'ForwardX11=no',
  'Tunnel=no',
  'RemoteCommand=none',
  'RequestTTY=no',
  'PermitLocalCommand=no',
];
/** Older releases of ssh reject or misread these options, so each is given only if the config has another value. */
const RESET_IF_SET = Object.entries({ forkafterauthentication: 'no', channeltimeout: 'none', logverbose: 'none' });

export interface MasterSettings {
  readonly socket: string;
  /** The control socket of the preceding jump host. */
  readonly jumpSocket: string | null;
  readonly hostKeyChecking: 'yes' | 'ask' | 'accept-new';
  readonly canPrompt: boolean;
  readonly timing: ConnectTimeouts;
}

export function masterArgs(hop: OpenSshHop, { socket, jumpSocket, hostKeyChecking, canPrompt, timing }: MasterSettings): readonly string[] {
  const { config } = hop;
  const options = [
    'ControlMaster=yes',
    // Only the debug log has the key of an unknown host, and the outcome of a forwarded connection.
    'LogLevel=DEBUG2',
    `StrictHostKeyChecking=${hostKeyChecking}`,
    `ServerAliveInterval=${wholeSeconds(timing.keepaliveMs)}`,
    'ServerAliveCountMax=3',
    ...IGNORED_USER_SETTINGS,
    ...RESET_IF_SET.filter(([name, value]) => config.get(name)?.includes(value) === false).map((option) => option.join('=')),
    ...hop.options,
  ];
  if (!canPrompt) options.push('BatchMode=yes');
  if (jumpSocket !== null) options.push(`ProxyCommand=${proxyCommandThrough(jumpSocket)}`);
  // A ProxyCommand may wait for a login in a browser.
  if (config.get('connecttimeout')?.[0] === 'none' && !config.has('proxycommand'))
    options.push(`ConnectTimeout=${wholeSeconds(timing.connectMs)}`);
  return ['-N', '-S', socket, ...sshOptions(...options), ...hop.destination];
}

function proxyCommandThrough(socket: string): string {
  const client = ['ssh', ...clientArgs(socket)].map(quoteShellArg).join(' ');
  return `${escapeSshTokens(client)} -W '[%h]:%p' ${ANY_DESTINATION}`;
}

const wholeSeconds = (ms: number): number => Math.ceil(ms / 1000);
