import type { HostLossImpact, WhatifResult } from '../flows/whatif.js';
import { formatTable } from './terminal/table.js';
import { pluralize } from '../util/text.js';

export function formatHostFailureImpact({ canLose, hosts, unreachable }: WhatifResult): string {
  const rows = hosts.map((loss) => [lostText(loss), clientsText(loss), streamingText(loss)]);
  const unreachableNotes = unreachable.map((host) => `${host} is unreachable and already counts as lost.`);
  return [formatTable([['LOST HOST', 'CLIENTS', 'HOT LIST'], ...rows]), ...unreachableNotes, summaryText(canLose, hosts)].join('\n');
}

const lostText = ({ host, racks }: HostLossImpact): string =>
  racks === undefined ? host : `${host} (rack${racks.length === 1 ? '' : 's'} ${racks.join(', ')})`;

function clientsText({ serves, offline, belowMinIsr, quorum }: HostLossImpact): string {
  if (serves) return 'not affected';
  return [
    ...(offline.length === 0 ? [] : [`${partitions(offline)} offline`]),
    ...(belowMinIsr.length === 0 ? [] : [`${partitions(belowMinIsr)} below min ISR (writes fail)`]),
    ...(quorum ? [] : ['metadata quorum lost']),
  ].join('; ');
}

const streamingText = ({ streaming }: HostLossImpact): string =>
  streaming === null ? '-' : { 'goes on': 'continues', moves: 'fails over', stops: 'stops' }[streaming];

const partitions = (names: readonly string[]): string => pluralize(names.length, 'partition');

function summaryText(canLose: number, hosts: readonly HostLossImpact[]): string {
  const critical = hosts.filter(({ serves }) => !serves).map(lostText);
  if (canLose > 0) return `The cluster can lose any ${canLose === 1 ? 'one host' : `${canLose} hosts at once`} without affecting clients.`;
  return critical.length === 0 ? 'No clients would be affected.' : `Losing ${critical.join(' or ')} would affect clients.`;
}
