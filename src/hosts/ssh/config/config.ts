// Resolves a host's ssh_config from ~/.ssh/config and the system-wide file. docs/reference/ssh.md lists the supported directives.
import { join } from 'node:path';
import { expandHome, localUser, abbreviateHomeDir } from '../../paths.js';
import { SshMatchExecRunner } from '../match-exec.js';
import { expandIncludeGlob, readSshDirectives, type SshDirective } from './directives.js';
import { toSshConfigEntry, lastJumpHost, parsePortDirective, sshProxyDirectives, type SshConfigEntry } from './entry.js';
import { evaluateSshConfig, type MatchedSshDirectives } from './match.js';
import { expandSshCommandTokens, expandSshTokens, type SshTokenValues } from './tokens.js';
import { rejectUnsafeSshDirectives } from './unsupported.js';

/** User and port set in the inventory, and the defaults to use if neither the inventory nor ssh_config sets them. */
export interface SshOverrides {
  readonly user: string | null;
  readonly port: number | null;
  readonly otherwise: { readonly user: string; readonly port: number };
}

/** Looks up a host's ssh_config by the name used in the inventory. */
export type SshConfigLookup = (host: string, overrides: SshOverrides) => Promise<SshConfigEntry>;

const SYSTEM_FILE = '/etc/ssh/ssh_config';

/** Reads `<home>/.ssh/config`, then the system-wide file, once each. A missing file is treated as empty. */
export function readSshConfig(home: string, env: NodeJS.ProcessEnv, systemFile = SYSTEM_FILE): SshConfigLookup {
  const userDirectives = readSshDirectives(join(home, '.ssh', 'config'), { system: false, checkPermissions: true });
  const directives = [...userDirectives, ...systemDirectives(systemFile)];
  const checks = new SshMatchExecRunner(env);
  const includes = new Map<string, readonly SshDirective[]>();
  const localUserName = localUser(env);
  const locationOf = ({ file, line }: SshDirective): string => `${abbreviateHomeDir(file, home)}:${line}`;
  return async (name, overrides) => {
    const tokensOf = (values: MatchedSshDirectives): SshTokenValues => ({
      name,
      host: values.hostName,
      port: overrides.port ?? parsePortDirective(values.first('port')) ?? overrides.otherwise.port,
      user: values.user,
      localUser: localUserName,
      home,
      keyName: values.firstArg('hostkeyalias') ?? values.hostName,
      jump: lastJumpHost(sshProxyDirectives(values)[0]?.args[0]),
    });
    const included = (at: SshDirective, current: MatchedSshDirectives): readonly (readonly SshDirective[])[] => {
      const base = at.system ? '/etc/ssh' : join(home, '.ssh');
      const paths = at.args.map((word) => expandHome(expandSshTokens(at, word, tokensOf(current), env), home));
      return paths
        .flatMap((path) => expandIncludeGlob(path, base))
        .map((file) => {
          const parsed = includes.get(file) ?? readSshDirectives(file, { system: at.system, checkPermissions: true });
          includes.set(file, parsed);
          return parsed;
        });
    };
    const target = { name, user: overrides.user, otherwise: overrides.otherwise.user, localUser: localUserName };
    const values = await evaluateSshConfig(directives, target, {
      included,
      succeeds: (match, text, current) => checks.succeeds(expandSshCommandTokens(match, text, tokensOf(current)), match),
    });
    rejectUnsafeSshDirectives(values, locationOf);
    // For the final token expansion, the host name is lowercased and %k defaults to the original host name.
    const resolvedTokens = tokensOf(values);
    const tokens = { ...resolvedTokens, host: resolvedTokens.host.toLowerCase(), keyName: values.firstArg('hostkeyalias') ?? name };
    const userDirective = overrides.user === null ? values.first('user') : undefined;
    const user = userDirective === undefined ? null : expandSshTokens(userDirective, userDirective.args[0] ?? '', tokens, env);
    return { ...toSshConfigEntry(values, { ...tokens, user: user ?? tokens.user }, { home, env, place: locationOf }), user };
  };
}

/** Prepends `Host *` so that the system-wide file's leading directives do not fall under the last Host block of the user's file. */
function systemDirectives(file: string): readonly SshDirective[] {
  const directives = readSshDirectives(file, { system: true, checkPermissions: false });
  const all: SshDirective = { keyword: 'host', args: ['*'], rest: '*', file, line: 0, system: true };
  return directives.length === 0 ? [] : [all, ...directives];
}
