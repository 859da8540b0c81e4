// What the checks, the messages and the backups of a running monitor share.
import { hostname } from 'node:os';
import { AppError, errorReasonOf } from '../../../errors/app-error.js';
import type { MonitorFiles } from '../live/files.js';
import { canReach } from '../live/reach.js';
import { anyResult, CHECK_MS, REQUEST_MS, runStep, type Program, type StepOutcome } from '../live/steps.js';
import { peerAfter, STATE_FILE, type Checks } from '../model/round.js';
import { monitorVariablesOf, type MonitorSettings, type Receiver } from '../model/settings.js';
import { checkResultSchema, sendResultSchema, type Message, type MonitorState, type StepError } from '../model/state.js';

const withOwnRemedy = (error: StepError): StepError =>
  error.code === 'INVENTORY_MISSING'
    ? { ...error, remedy: 'Put the file back, or run "fams-ops monitor uninstall" with its path.' }
    : error;

export class MonitorContext {
  state: MonitorState;
  readonly files: MonitorFiles;
  readonly program: Program;
  readonly logEvent: (line: string) => void;
  private saving: Promise<void> = Promise.resolve();

  constructor(state: MonitorState, files: MonitorFiles, program: Program, log: (line: string) => void) {
    this.state = state;
    this.files = files;
    this.program = program;
    this.logEvent = log;
  }

  update(changes: Partial<MonitorState>): void {
    this.state = { ...this.state, ...changes };
  }

  /** @param reason null after a success */
  setFailure(name: string, reason: string | null): void {
    const { [name]: earlier, ...others } = this.state.failures;
    if (reason !== null && earlier === undefined) this.logEvent(`${name}: ${reason}`);
    this.update({
      failures: reason === null ? others : { ...others, [name]: { reason, count: (earlier?.count ?? 0) + 1, at: Date.now() } },
    });
  }

  /** Never rejects: on a full disk, the state in memory is enough. */
  save(): Promise<void> {
    this.saving = this.saving
      .then(() => this.files.write('state.json', JSON.stringify(this.state)))
      .then(
        () => this.setFailure(STATE_FILE, null),
        (error: unknown) => this.setFailure(STATE_FILE, errorReasonOf(error)),
      );
    return this.saving;
  }

  send(
    receiver: Receiver,
    content: Pick<Message, 'notices' | 'headlines' | 'remaining'>,
  ): Promise<StepOutcome<{ readonly accepted: readonly string[] }>> {
    const message = { cluster: this.state.cluster, machine: hostname(), ...content };
    // A stop lets the request end. Otherwise the next start would repeat a message that has arrived.
    const program = { ...this.program, signal: new AbortController().signal };
    return runStep(
      { kind: 'message', receiver, message },
      sendResultSchema,
      { inventory: this.files.inventory, deadlineMs: REQUEST_MS },
      program,
    );
  }

  sendHeartbeat(variable: string): Promise<StepOutcome<object>> {
    return runStep({ kind: 'heartbeat', variable }, anyResult, { inventory: this.files.inventory, deadlineMs: REQUEST_MS }, this.program);
  }

  /** The variables of the receivers and the heartbeat whose servers do not answer, and whether those are all of them. */
  async probeReceivers(): Promise<{ readonly silent: readonly string[]; readonly areAllSilent: boolean }> {
    const { receivers, heartbeatEnv } = this.state.settings;
    const variables = [...receivers.map(({ urlEnv }) => urlEnv), ...(heartbeatEnv === null ? [] : [heartbeatEnv])];
    const answers = await Promise.all(variables.map((name) => canReach(this.program.env[name])));
    return { silent: variables.filter((_, i) => answers[i] === false), areAllSilent: answers.length > 0 && !answers.includes(true) };
  }

  /** Checks the cluster and its peer, and takes over the settings of the inventory. */
  async check(): Promise<Checks> {
    const { cluster, peer, settings } = this.state;
    const checkOne = async (name: string, inventory: string, skip: string[] | null) => ({
      cluster: name,
      inventory,
      ...(await runStep({ kind: 'check', skip }, checkResultSchema, { inventory, deadlineMs: CHECK_MS }, this.program)),
    });
    // The checks of the mirror cover both clusters.
    const outcomes = await Promise.all([
      checkOne(cluster, this.files.inventory, null),
      ...(peer === null ? [] : [checkOne(peer.name, peer.inventory, [...settings.skip, 'mirror'])]),
    ]);
    const [{ value: own }] = outcomes;
    // A rebuilt cluster has no record of the mirror, so only its peer can report that nothing is copied.
    if (peer !== null && own?.isReachable === true && own.peer === null)
      outcomes[1] = await checkOne(peer.name, peer.inventory, [...settings.skip]);
    if (own !== null) this.update({ cluster: own.cluster, settings: own.settings ?? settings });
    const results = outcomes.flatMap(({ value }) => value ?? []);
    this.update({ peer: peerAfter(this.state, results) });
    return { results, failed: outcomes.flatMap((one) => (one.error === null ? [] : [{ ...one, error: withOwnRemedy(one.error) }])) };
  }
}

/** @throws AppError USAGE */
export function requireVariables(settings: MonitorSettings, env: NodeJS.ProcessEnv, envFile: string | null = null): void {
  const isSet = (name: string): boolean => (env[name] ?? '') !== '';
  const ofRestic = settings.backup === null || settings.backup.restic === false ? [] : ['RESTIC_REPOSITORY', 'RESTIC_PASSWORD'];
  const unset = [
    ...new Set(monitorVariablesOf(settings).filter((name) => !isSet(name))),
    ...ofRestic.filter((name) => ![name, `${name}_FILE`, `${name}_COMMAND`].some(isSet)),
  ].join(', ');
  if (unset !== '')
    throw new AppError('USAGE', `The monitor needs variables that are not set: ${unset}.`, {
      todo: [`${envFile === null ? 'Export them' : `Add them to ${envFile}`}, then run the same command again.`],
    });
}
