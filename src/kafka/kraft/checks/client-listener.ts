import { check, crit, ok, unknown, remedy, ops, conditional } from '../../../model/checks/check.js';
import type { Finding } from '../../../model/check.js';
import type { HostName } from '../../../model/cluster.js';
import type { ResolvedCluster } from '../../../model/resolved.js';
import { clientListenersSource, listenerProblems, type ClientListenerEvidence } from '../security/live/client-listeners.js';
import { removeBrokerConfigsCommand } from '../security/removal-commands.js';
import { kafkaListenerCertificate } from './listener-certificate.js';

export const kafkaClientListener = check({
  id: 'kafka.client-listener',
  title: 'Brokers accept connections on their client listeners',
  needs: { clientListeners: clientListenersSource },
  of: 'kafka',
  transient: true,
  disturbedBy: ['restart'],
  impact: { crit: 'broker-unusable' },
  explain:
    'Other checks use the internal listener; this one connects through SSH to the listeners that applications use. The SASL_SSL ' +
    'listener must offer SCRAM-SHA-512 and complete a TLS handshake with a trusted certificate for the advertised ' +
    'name. The certificate listener, if any, must present such a certificate too, and refuse a client that has none. ' +
    'The plaintext listener, if any, must respond to a Kafka request. Each listener must advertise the address that ' +
    'fams-ops configured. A failure is critical, because applications cannot use the partitions that the broker leads. The check does not ' +
    'authenticate, and cannot detect a firewall between applications and the broker; kafka.advertised tests the connection from this ' +
    'machine.',
  judge: ({ clientListeners }, resolved) => [...clientListeners].map(([host, observed]) => judgeBroker(host, observed, resolved)),
});

function judgeBroker(host: HostName, { listeners, overrides }: ClientListenerEvidence, resolved: ResolvedCluster): Finding {
  const target = `${host}/kafka`;
  const restore = remedy`${ops.provision} restores server.properties and the certificate if they were changed. Otherwise see ${ops.logs('kafka', host)} and the firewall of that host, then ${conditional(ops.restart('kafka', host))}.`;
  if (listeners.length === 0) return unknown(target, 'was started without any client listener that fams-ops recognizes', restore);
  const problems = listeners.flatMap(listenerProblems);
  if (problems.length === 0)
    return ok(target, 0, `accepts clients on ${listeners.map(({ protocol, endpoint }) => `${endpoint} (${protocol})`).join(' and ')}`);
  const fix =
    overrides.length === 0
      ? restore
      : remedy`Dynamic configs override its listener settings. Remove them ${removeBrokerConfigsCommand(resolved, overrides)}. If the failure remains: ${conditional(ops.restart('kafka', host))}.`;
  const finding = crit(target, problems.length, problems.join('; '), fix);
  // A restart does not renew a certificate, and would cut off the clients that are still connected.
  return listeners.some(({ isExpired }) => isExpired) ? { ...finding, causedBy: { id: kafkaListenerCertificate.id, target } } : finding;
}
