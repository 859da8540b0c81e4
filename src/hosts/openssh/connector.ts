// Connects to hosts with the operator's ssh. Each jump host gets a master of its own, so that it too is logged in to only once.
import { setTimeout as sleep } from 'node:timers/promises';
import { AppError } from '../../errors/app-error.js';
import type { Host, HostName } from '../../model/cluster.js';
import { localUser } from '../paths.js';
import { invalidJumpHost, MAX_JUMPS } from '../ssh/jumps.js';
import { attributeToHost, interruptedWhileConnecting } from '../ssh/login/errors.js';
import { DEFAULT_CONNECT_TIMEOUTS, CONNECT_ATTEMPTS } from '../timing.js';
import { isDroppedEarly, openSshLoginError } from './errors.js';
import { resolveDestination, type HopRequest, type OpenSshHop, type ResolvedDestination } from './hop.js';
import { refusedHostKeyOf, removeReplacedHostKey } from './host-key.js';
import { OpenSshLogin, type LoginOptions } from './login.js';
import { ControlMaster, findUserMaster } from './master.js';
import { SshProcesses } from './processes.js';
import { hostHopOf, hostRequestOf, jumpHopOf, jumpRequestOf } from './route.js';
import { OpenSshTransport } from './transport.js';

interface ConnectorOptions extends Pick<LoginOptions, 'env' | 'secrets' | 'questions' | 'typed' | 'timing' | 'signal'> {
  readonly acceptNew: boolean;
  readonly replacedHosts: readonly HostName[];
  /** Pass the same map again to reconnect through the jump hosts that are still open. */
  readonly jumpHosts: SharedJumpHosts;
}

export type SharedJumpHosts = Map<string, { readonly opening: Promise<ControlMaster>; users: number }>;

/** A place on the route to `host`, counted from its end. */
interface RouteStep {
  readonly host: Host;
  readonly depth: number;
  /** The host's own hop, while the jump hosts come from the inventory. */
  readonly lender: OpenSshHop | null;
}

export class OpenSshConnector {
  private readonly options: ConnectorOptions;

  constructor(options: ConnectorOptions) {
    this.options = options;
  }

  async connect(host: Host): Promise<OpenSshTransport> {
    const { acceptNew, replacedHosts, signal } = this.options;
    try {
      return await this.withDestination(hostRequestOf(host.ssh), async (resolved, processes) => {
        const hop = hostHopOf(resolved, host.ssh, { acceptNew, mayReplaceHostKey: replacedHosts.includes(host.name) });
        const master = await this.open(hop, processes, { host, depth: 0, lender: host.ssh.jump === null ? null : hop });
        return new OpenSshTransport(hop, master, host.address);
      });
    } catch (error) {
      if (signal.aborted) throw interruptedWhileConnecting(host.name);
      throw error instanceof AppError && error.where.host !== host.name ? attributeToHost(host.name, error) : error;
    }
  }

  private async withDestination<T>(
    request: HopRequest,
    open: (to: ResolvedDestination, processes: SshProcesses) => Promise<T>,
  ): Promise<T> {
    const { env, timing, signal } = this.options;
    const processes = new SshProcesses(env);
    try {
      const context = { processes, localUser: localUser(env), deadlineMs: timing.connectMs + timing.loginMs, signal };
      return await open(await resolveDestination(request, context), processes);
    } catch (error) {
      processes.close();
      throw error;
    }
  }

  private async open(hop: OpenSshHop, processes: SshProcesses, step: RouteStep): Promise<ControlMaster> {
    const { timing, signal } = this.options;
    const { name } = step.host;
    const userMaster = await findUserMaster(hop, processes, { deadlineMs: timing.connectMs, signal });
    if (userMaster !== null) return userMaster;
    const request = jumpRequestOf(name, hop, step.lender?.user ?? null);
    if (request === null) return logIn(name, hop, { ...this.options, processes, jump: null });
    if (step.depth === MAX_JUMPS) throw invalidJumpHost(name, `there are more than ${MAX_JUMPS} jump hosts; check for a ProxyJump loop`);
    const { opening, release } = this.shareJumpHost(request, { ...step, depth: step.depth + 1 });
    try {
      const master = await logIn(name, hop, { ...this.options, processes, jump: await opening });
      master.onClosed(release);
      return master;
    } catch (error) {
      release();
      throw error;
    }
  }

  private shareJumpHost(request: HopRequest, step: RouteStep): { readonly opening: Promise<ControlMaster>; readonly release: () => void } {
    const { jumpHosts, acceptNew } = this.options;
    // With the depth in the key, a ProxyJump loop reaches the limit instead of waiting for itself.
    const key = JSON.stringify([request, step.depth]);
    const open = (resolved: ResolvedDestination, processes: SshProcesses): Promise<ControlMaster> =>
      this.open(
        jumpHopOf(resolved, step.host.ssh, step.lender, acceptNew),
        processes,
        request.jump === null ? { ...step, lender: null } : step,
      );
    const shared = jumpHosts.get(key) ?? { opening: this.withDestination(request, open), users: 0 };
    jumpHosts.set(key, shared);
    shared.users += 1;
    const release = (): void => {
      shared.users -= 1;
      if (shared.users > 0) return;
      jumpHosts.delete(key);
      shared.opening.then((master) => master.close()).catch(() => undefined);
    };
    return { opening: shared.opening, release };
  }
}

/** Reads the config without connecting. @throws AppError if ssh is missing or rejects its config */
export async function openSshUserOf({ ssh }: Host, env: NodeJS.ProcessEnv, signal: AbortSignal): Promise<string> {
  const processes = new SshProcesses(env);
  const context = { processes, localUser: localUser(env), deadlineMs: DEFAULT_CONNECT_TIMEOUTS.loginMs, signal };
  return (await resolveDestination(hostRequestOf(ssh), context).finally(() => processes.close())).user;
}

async function logIn(host: HostName, hop: OpenSshHop, options: LoginOptions, attempt = 1): Promise<ControlMaster> {
  const outcome = await new OpenSshLogin(hop, options).run();
  if (outcome instanceof ControlMaster) return outcome;
  if (attempt < CONNECT_ATTEMPTS && !options.signal.aborted) {
    const key = refusedHostKeyOf(outcome.log);
    if (key !== null && (await removeReplacedHostKey(hop, key, options)))
      return logIn(host, hop, { ...options, acceptedHostKey: key.fingerprint }, attempt + 1);
    // A ProxyCommand that failed may have tried a password, or asked the user.
    if (isDroppedEarly(outcome) && !hop.config.has('proxycommand')) {
      await sleep(options.timing.retryMs * attempt * (0.5 + Math.random()));
      return logIn(host, hop, options, attempt + 1);
    }
  }
  throw openSshLoginError(host, hop, outcome, options);
}
