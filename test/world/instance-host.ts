// A model of one host of a service: its files, its start script (application.before) and the scripts that `launch` runs on it.
import { applicationPathsOf, type ApplicationPaths } from '../../src/features/applications/model/paths.js';
import { loadRemoteScript } from '../../src/hosts/session/scripts.js';
import type { Cluster, Host } from '../../src/model/cluster.js';
import type { HostFacts } from '../../src/model/facts.js';
import type { Action } from '../../src/model/plan/action.js';
import { dirOf, fileOf, freshHost, runningService } from '../support/fixtures/facts.js';

export const COMPONENT = 'app-totals';
const START_MS = 3000;

interface Version {
  /** The digest of its code, which names it in a history. */
  readonly code: string;
  /** Its version.properties. */
  readonly text: string;
}

export interface Surroundings {
  now(): number;
  crashes(code: string, host: string): boolean;
  /** @returns whether it has succeeded */
  runBefore(code: string): boolean;
  onStart(code: string): void;
}

export class InstanceHost {
  readonly name: string;
  isReachable = true;
  current: Version | null = null;
  private process: { readonly readyAt: number; readonly fingerprint: string } | null = null;
  private installed: HostFacts;
  private readonly paths: ApplicationPaths;
  private readonly world: Surroundings;
  private pinned: { readonly version: Version | null; readonly reason?: string } | undefined;
  private previous: Version | null | undefined;
  private fallback: Version | null = null;
  private rejected: string | null = null;
  private beforeDone = '';
  /** Of the start script and the files that it watches. */
  private fingerprint = '';

  constructor(host: Host, cluster: Cluster, world: Surroundings) {
    this.name = host.name;
    this.paths = applicationPathsOf('totals', cluster, host);
    this.installed = freshHost(host.name);
    this.world = world;
  }

  get isReady(): boolean {
    return this.isReachable && this.world.now() >= (this.process?.readyAt ?? Infinity);
  }

  get isRunning(): boolean {
    return this.process !== null;
  }

  private get uploaded(): Version {
    const [file, bundle] = [this.installed.files[this.paths.version], this.installed.bundles[`${this.paths.bundles}.code`]];
    return { code: bundle?.kind === 'ours' ? bundle.digest : '', text: file?.kind === 'file' ? (file.text ?? '') : '' };
  }

  /** The supervisor starts it again after a crash or a reboot. */
  crash(): void {
    if (this.process !== null) this.start(this.process.fingerprint);
  }

  private start(fingerprint = this.fingerprint): void {
    const { uploaded, world } = this;
    if (this.rejected !== uploaded.code) this.rejected = null;
    const chosen = this.pinned === undefined ? (this.rejected === null ? uploaded : this.fallback) : this.pinned.version;
    if (chosen !== null) world.onStart(chosen.code);
    const fails = chosen === null || world.crashes(chosen.code, this.name);
    const fallsBack = fails && this.pinned === undefined && this.fallback !== null;
    if (fallsBack) this.rejected = uploaded.code;
    this.current = fallsBack ? this.fallback : (chosen ?? this.current);
    if (!fails) this.fallback = chosen;
    this.process = { readyAt: fails && !fallsBack ? Infinity : world.now() + START_MS, fingerprint };
  }

  apply(action: Action): void {
    const { files, dirs, bundles } = this.installed;
    const install = (changes: Partial<HostFacts>): void => void (this.installed = { ...this.installed, ...changes });
    if (action.kind === 'dir') install({ dirs: { ...dirs, [action.path]: dirOf([], { mode: action.mode }) } });
    if (action.kind === 'file') install({ files: { ...files, [action.path]: fileOf(action.text, action.mode) } });
    if (action.kind === 'bundle')
      install({ bundles: { ...bundles, [action.use.dir]: { kind: 'ours', digest: action.use.bundle.digest, intact: true } } });
    if (action.kind === 'service-stop') this.process = null;
    if (action.kind === 'service-restart' || (action.kind === 'service-start' && this.process === null)) {
      this.fingerprint = action.service.fingerprint;
      this.start();
    }
    if (action.kind !== 'application-uninstall') return;
    this.installed = freshHost(this.name);
    Object.assign(this, { current: null, fallback: null, rejected: null, pinned: undefined, previous: undefined, beforeDone: '' });
  }

  private get state(): string {
    return JSON.stringify({ state: this.isReady ? 'running' : 'starting', pid: 101, at: new Date(this.world.now()).toISOString() });
  }

  private get isCrashing(): boolean {
    return this.process?.readyAt === Infinity;
  }

  facts(): HostFacts {
    const { paths, process, pinned, installed } = this;
    const texts = {
      [paths.state]: process === null ? undefined : this.state,
      [paths.lastRunVersion]: this.current?.text,
      [paths.pinned]: pinned && `${pinned.version?.code ?? ''}\n${pinned.reason ?? ''}`,
      [paths.previous]: this.previous === undefined ? undefined : `${this.previous?.code ?? ''}\n`,
      [paths.rejected]: this.rejected === null ? undefined : `${this.rejected}\nit has crashed`,
      [paths.beforeDone]: this.beforeDone,
    };
    const own = Object.entries(texts).flatMap(([path, text]) => (text === undefined ? [] : [[path, fileOf(text, 0o600)] as const]));
    const isInstalled = this.uploaded.text !== '';
    const service =
      process === null
        ? runningService('', { state: isInstalled ? 'stopped' : 'absent', pid: null, supervisorPid: null })
        : runningService(process.fingerprint, this.isCrashing ? { state: 'starting', fingerprint: null, isRetrying: true } : {});
    const files = { ...installed.files, ...Object.fromEntries(own) };
    return { ...installed, files, services: { [COMPONENT]: service }, ...(isInstalled && { applications: [COMPONENT] }) };
  }

  /** @returns the script's output */
  run(script: string, [, , first = '', second = '']: readonly string[]): string {
    if (script === loadRemoteScript('application-state')) return this.report();
    if (script === loadRemoteScript('application-files')) return this.changeFiles(first, second);
    if (script !== loadRemoteScript('application-before')) return '';
    if (second === 'start' && this.beforeDone !== first && this.world.runBefore(this.uploaded.code)) this.beforeDone = first;
    return this.beforeDone === first ? 'done' : 'ended 1';
  }

  private report(): string {
    return [
      `now ${Math.floor(this.world.now() / 1000)}`,
      ...(this.process === null ? ['down '] : ['child 101', `state ${this.state}`]),
      ...(this.isCrashing ? ['failing ', `restarts ${Math.ceil(this.world.now() / 1000)}`] : []),
      ...(this.fallback === null ? [] : [`versions/fallbacks ${this.fallback.code}`]),
      ...(this.rejected === null ? [] : [`rejected ${this.rejected}`, 'rejected it has crashed']),
    ].join('\n');
  }

  private changeFiles(verb: string, reason: string): string {
    const { pinned, previous } = this;
    if (verb === 'retry') this.rejected = null;
    if (verb === 'commit' || (verb === 'pin' && reason !== 'resumed')) this.previous = undefined;
    if (verb === 'pin') this.pinned = { version: pinned === undefined ? this.current : pinned.version };
    if (verb === 'unpin' && pinned !== undefined)
      [this.previous, this.pinned] = [previous === undefined ? pinned.version : previous, undefined];
    if (verb !== 'revert') return 'changed\n';
    const version = previous === undefined ? pinned?.version : previous;
    if (version === undefined) return 'ok\n';
    [this.previous, this.pinned] = [undefined, { version, reason }];
    return version?.code === this.current?.code ? 'ok\n' : 'changed\n';
  }
}
