// Faults with remedies, and helpers that run a printed remedy.
import type { Remedy } from '../../../src/model/check.js';
import type { Fault, FaultContext } from './fault-table.js';
import type { Component } from './faults.js';
import { printedCommands, runPrinted } from '../manual/printed-commands.js';

export interface RemedyCase extends Fault {
  /** The manual steps of the remedy, run before its commands. */
  readonly person?: (scene: FaultContext, remedy: Remedy) => Promise<unknown>;
  /** The remedy contains no fams-ops command. */
  readonly byHand?: true;
  /** Selects the printed commands that apply to this cluster; all by default. */
  readonly meant?: RegExp;
}

/** The host on which most faults are injected. */
export const HOST = 3;
export const HOST_ADDRESS = `192.168.1.${HOST}`;

export const stop = (scene: FaultContext, component: Component, host = HOST): Promise<unknown> =>
  scene.fams.succeed('stop', component, '--limit', scene.bed.address(host), '--yes');

/** Runs the first host command of a remedy on the host that the remedy names, in the way that `Next:` suggests. */
export async function runHostCommand({ fams }: FaultContext, { commands }: Remedy): Promise<void> {
  const command = commands.find(({ host }) => host !== null);
  if (!command?.host) throw new Error('the remedy has no command for a host');
  await fams.succeed('exec', '--limit', command.host, '--', ...command.argv);
}

/** Runs the manual steps, then the printed commands in order. */
export async function applyRemedy(
  { person, byHand, meant = /^/ }: RemedyCase,
  scene: FaultContext,
  remedy: Remedy,
): Promise<readonly string[]> {
  await person?.(scene, remedy);
  if (byHand) return ['manual steps'];
  const commands = printedCommands(remedy, 'fams-ops').filter((command) => meant.test(command));
  if (commands.length === 0) throw new Error(`no command in: ${remedy.fix}`);
  return runPrinted(scene, commands);
}
