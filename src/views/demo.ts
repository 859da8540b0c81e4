import type { DemoResult } from '../flows/demo.js';
import { deploySummaryText } from './provision.js';

/** Ends every failure, because services that have started keep running. */
export const demoRemovalHint = (inventory: string, program: string): string =>
  `The demo's inventory is ${inventory}. To stop any of its services and delete its data, run "${program} demo --down".`;

export function formatDemoResult(result: DemoResult, program: string): string {
  if (result.removed) return 'Removed the demo cluster and its data.';
  const { inventory, changes = 0, actions = [], notes = [], consoles = [], unreachable = [] } = result;
  const { clients = null, aside = null, verify = null } = result;
  const next = [
    [`${program} status -i ${inventory}`, 'list the services on each host'],
    [`${program} verify -i ${inventory} --all`, 'check cluster health and show every finding'],
    [`${program} hot -i ${inventory}`, 'watch the hot list'],
    [`${program} hot --web -i ${inventory}`, 'serve the hot list with a chart and cluster health at http://127.0.0.1:8090/'],
    [`${program} logs kafka -i ${inventory}`, 'show the broker logs'],
    [`${program} client-config -i ${inventory}`, 'print the client configuration'],
    [`${program} provision -i ${inventory}`, 'apply your edits to the inventory'],
    [`${program} demo --down`, 'remove the demo cluster and its data'],
  ] as const;
  return [
    deploySummaryText({ changes, actions, notes, unreachable, consoles, clients, aside, verify }, inventory),
    '',
    'Try next:',
    ...next.map(([command, purpose]) => `  ${command}\n      ${purpose}`),
  ].join('\n');
}
