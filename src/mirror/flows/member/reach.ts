// Whether the standby's workers can still reach the primary's brokers, for a primary whose hosts fams-ops cannot reach.
import { SCRAM_SETTINGS } from '../../../model/queries/credentials.js';
import { instancesOf } from '../../../model/queries/instances.js';
import { probeKafkaListener } from '../../../wire/kafka-4/listener-probe.js';
import type { MemberContext } from './host-state.js';
import { CONNECT } from '../../model/connect.js';
import type { Listener } from '../../model/member.js';

const PROBE_MS = 5000;

/** A frozen broker accepts connections, and a rebuilt cluster has another CA, so only a complete handshake counts. */
export async function respondingBrokers({ bootstrapServers, ca }: Listener, { resolved, live }: MemberContext): Promise<readonly string[]> {
  const hosts = instancesOf(resolved, CONNECT).filter(({ host }) => live.isReachable(host.name));
  const limits = { deadlineMs: PROBE_MS, signal: live.signal };
  const probes = bootstrapServers.split(',').map((server) => {
    const [, address = '', port = ''] = /^\[?(.*?)\]?:(\d+)$/.exec(server) ?? [];
    const probe = (from: string): Promise<void> =>
      probeKafkaListener(
        () => live.session(from).dial(address, Number(port), limits),
        { host: address, ...limits },
        { ca, address, mechanism: SCRAM_SETTINGS.mechanism },
      );
    return Promise.any(hosts.map(({ host }) => probe(host.name))).then(
      () => [server],
      () => [],
    );
  });
  return (await Promise.all(probes)).flat();
}
