// Whether the standby's workers can still reach the primary's brokers, for a primary whose hosts fams-ops cannot reach.
import { SCRAM_SETTINGS } from '../../../../model/queries/users.js';
import { instancesOf } from '../../../../model/queries/instances.js';
import { probeKafkaListener } from '../../../../wire/kafka-4/listener-probe.js';
import type { MemberContext } from './host-state.js';
import { CONNECT } from '../../../connect/model/names.js';
import type { Listener } from '../../model/member.js';
import { combineAbortSignals } from '../../../../util/signals.js';

const PROBE_MS = 5000;

/** A rebuilt cluster has another CA and fails the handshake at once. A frozen broker accepts the connection and hangs, and may recover. */
export async function respondingBrokers({ bootstrapServers, ca }: Listener, { resolved, live }: MemberContext): Promise<readonly string[]> {
  const hosts = instancesOf(resolved, CONNECT).filter(({ host }) => live.isReachable(host.name));
  const probes = bootstrapServers.split(',').map((server) => {
    const [, address = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/.exec(server) ?? [];
    const probe = async (from: string): Promise<void> => {
      const socket = await live.session(from).dial(address, Number(port), { deadlineMs: PROBE_MS, signal: live.signal });
      const timeout = AbortSignal.timeout(PROBE_MS);
      const limits = { host: address, deadlineMs: 2 * PROBE_MS, signal: combineAbortSignals(live.signal, timeout) };
      await probeKafkaListener(() => Promise.resolve(socket), limits, { ca, address, mechanism: SCRAM_SETTINGS.mechanism }).catch(
        (error: unknown) => {
          if (!timeout.aborted) throw error;
        },
      );
    };
    return Promise.any(hosts.map(({ host }) => probe(host.name))).then(
      () => [server],
      () => [],
    );
  });
  return (await Promise.all(probes)).flat();
}
