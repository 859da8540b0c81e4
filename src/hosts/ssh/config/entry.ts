// The effective ssh_config of one host, with tokens expanded: host name, identities, proxies and known_hosts files.
import { expandHome } from '../../paths.js';
import { sshConfigError, type SshDirective } from './directives.js';
import type { MatchedSshDirectives } from './match.js';
import { expandSshCommandTokens, expandSshTokens, variableOf, type SshTokenValues } from './tokens.js';
import { findUnsupportedSshDirectives, type UnsupportedSshDirective } from './unsupported.js';
import { readFileSync } from 'node:fs';

export interface SshConfigEntry {
  readonly hostName: string | null;
  readonly user: string | null;
  readonly port: number | null;
  /** IdentityFile values; null if not set, empty for `none`. */
  readonly identityFiles: readonly string[] | null;
  readonly identitiesOnly: boolean;
  /** CertificateFile values. fams-ops does not use the certificates. */
  readonly certificateFiles: readonly string[];
  /** IdentityAgent: a socket path or `none`; null if not set. */
  readonly identityAgent: string | null;
  /** Null if not set or `none`. If both ProxyJump and ProxyCommand are set, the first one wins. */
  readonly proxyJump: string | null;
  readonly proxyCommand: ProxyCommand | null;
  /** Name to look up in known_hosts instead of the host name. */
  readonly hostKeyAlias: string | null;
  /** From StrictHostKeyChecking; null if not set. */
  readonly knownHosts: 'strict' | 'accept-new' | null;
  /** UserKnownHostsFile values; null if not set, empty for `none`. */
  readonly knownHostsFiles: readonly string[] | null;
  readonly globalKnownHostsFiles: readonly string[] | null;
  readonly family: 0 | 4 | 6;
  readonly bindAddress: string | null;
  readonly unsupported: readonly UnsupportedSshDirective[];
}

export interface ProxyCommand {
  /** Shell command with tokens expanded. */
  readonly command: string;
  /** Source location for messages, such as `~/.ssh/config:3`. */
  readonly place: string;
}

interface ExpansionContext {
  readonly home: string;
  readonly env: NodeJS.ProcessEnv;
  readonly place: (directive: SshDirective) => string;
}

export function toSshConfigEntry(
  values: MatchedSshDirectives,
  tokens: SshTokenValues,
  context: ExpansionContext,
): Omit<SshConfigEntry, 'user'> {
  const { home, env, place } = context;
  const path = (at: SshDirective, text: string): string => expandHome(expandSshTokens(at, text, tokens, env), home);
  const paths = (keyword: string): readonly string[] | null => {
    const all = values.all(keyword);
    const words = all.flatMap((at) => at.args.slice(0, 1).flatMap((word) => (isNone(word) ? [] : [path(at, word)])));
    return all.length === 0 ? null : [...new Set(words)];
  };
  const fileList = (keyword: string): readonly string[] | null => {
    const at = values.first(keyword);
    return at === undefined ? null : at.args.filter((word) => !isNone(word)).map((word) => path(at, word));
  };
  const agent = values.first('identityagent');
  const [jump, command] = sshProxyDirectives(values);
  return {
    hostName: values.first('hostname') === undefined ? null : values.hostName,
    port: parsePortDirective(values.first('port')),
    identityFiles: paths('identityfile'),
    identitiesOnly: isYes(values.firstArg('identitiesonly')),
    certificateFiles: paths('certificatefile') ?? [],
    identityAgent: agent === undefined ? null : agentPath(agent.args[0] ?? '', env, (text) => path(agent, text)),
    proxyJump: jump && expandSshTokens(jump, jump.args[0] ?? '', tokens, env),
    proxyCommand: command && { command: expandSshCommandTokens(command, command.rest, tokens), place: place(command) },
    hostKeyAlias: values.firstArg('hostkeyalias'),
    knownHosts: hostKeyPolicy(values.firstArg('stricthostkeychecking')),
    knownHostsFiles: fileList('userknownhostsfile'),
    globalKnownHostsFiles: fileList('globalknownhostsfile'),
    family: FAMILIES.get(values.firstArg('addressfamily')?.toLowerCase() ?? '') ?? 0,
    bindAddress: values.firstArg('bindaddress'),
    unsupported: findUnsupportedSshDirectives(values, place),
  };
}

const FAMILIES = new Map<string, 4 | 6>([
  ['inet', 4],
  ['inet6', 6],
]);

const isNone = (word: string | null): boolean => word?.toLowerCase() === 'none';
const isYes = (word: string | null): boolean => word?.toLowerCase() === 'yes' || word?.toLowerCase() === 'true';

/** Whichever of ProxyJump and ProxyCommand comes first overrides the other, even if its value is `none`. */
export function sshProxyDirectives(values: MatchedSshDirectives): readonly [jump: SshDirective | null, command: SshDirective | null] {
  const jump = values.first('proxyjump');
  const command = values.first('proxycommand');
  const jumpFirst = jump !== undefined && (command === undefined || values.isBefore(jump, command));
  const first = jumpFirst ? jump : command;
  const used = first === undefined || isNone(first.rest) ? null : first;
  return jumpFirst ? [used, null] : [null, used];
}

/** Value of the %j token: the last host in a ProxyJump list, without user and port. */
export const lastJumpHost = (chain = ''): string =>
  /^(?:ssh:\/\/)?(?:[^@]*@)?\[?(.*?)\]?(?::\d+)?$/.exec(chain.split(',').at(-1) ?? '')?.[1] ?? '';

/** Converts a StrictHostKeyChecking value to a fams-ops policy. A changed host key is always rejected, even with `no`. */
function hostKeyPolicy(word: string | null): SshConfigEntry['knownHosts'] {
  if (word === null) return null;
  return ['no', 'off', 'accept-new', 'false'].includes(word.toLowerCase()) ? 'accept-new' : 'strict';
}

function agentPath(text: string, env: NodeJS.ProcessEnv, path: (text: string) => string): string | null {
  if (text === 'SSH_AUTH_SOCK') return null;
  if (isNone(text)) return 'none';
  return /^\$\w/.test(text) ? (variableOf(env, text.slice(1)) ?? 'none') : path(text);
}

export function parsePortDirective(at: SshDirective | undefined): number | null {
  if (at === undefined) return null;
  const [word = ''] = at.args;
  const port = /^\d{1,5}$/.test(word) ? Number(word) : (portByServiceName(word) ?? 0);
  if (port >= 1 && port <= 65_535) return port;
  throw sshConfigError(at.file, at.line, `invalid Port ${word}`);
}

/** Resolves service names to ports like getservbyname(3), because ssh_config allows `Port ssh`. */
function portByServiceName(name: string, file = '/etc/services'): number | null {
  const line = readOrEmpty(file)
    .split('\n')
    .map((text) => text.replace(/#.*/, '').trim().split(/\s+/))
    .find(([official, port, ...aliases]) => port?.endsWith('/tcp') === true && [official, ...aliases].includes(name));
  if (line !== undefined) return Number.parseInt(line[1] ?? '', 10);
  // Minimal systems have no /etc/services.
  return name === 'ssh' ? 22 : null;
}

function readOrEmpty(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
