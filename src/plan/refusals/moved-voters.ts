// Pure: controllers of Kafka 4 find each other by the addresses and ports in their metadata, not by their files. One that has moved tells the
// active one; where most have moved, none becomes active (exit 5).
import { majorityOf, voterAmong, votersOf } from '../../cluster/voters.js';
import type { AppError } from '../../errors/app-error.js';
import { some } from '../../errors/words.js';
import type { Placed, Resolved } from '../../model/resolved.js';
import { refusal } from './refusal.js';

/** `address:port` of its last start, where the inventory has another one. */
function formerPlace({ instance, layout, running, written }: Placed): string | null {
  const { address = null, ports = {} } = running ?? written ?? {};
  const [use] = layout.ports;
  if (address === null || use === undefined) return null;
  const port = ports[use.name] ?? use.port;
  return address === instance.host.address && port === use.port ? null : `${address}:${String(port)}`;
}

export function movedVoters(resolved: Resolved): readonly AppError[] {
  const voters = votersOf(resolved).filter(({ layout, written }) => layout.membership !== undefined && written !== null);
  const former = voters.flatMap((voter) => formerPlace(voter) ?? []);
  // A single one elects itself wherever it is.
  if (voters.length < 2 || former.length < majorityOf(voters.length)) return [];
  const voter = voterAmong(resolved.specs);
  return refusal(
    'DATA_REFUSED',
    `The ${voter}s know each other at ${some(former)}, and the inventory gives these another address or port: they would not find each other again.`,
    {
      todo: [
        'Write the addresses and ports as they were.',
        `To change them, move one ${voter} at a time, and provision after each. A host has a port of its own by "${voter}: { ports: { ${voter}: PORT } }".`,
        'If the records are not wanted any more: "fams-ops destroy --data", then provision again.',
      ],
    },
  );
}
