// Parses a Kafka 4 node's deployed properties file: node id, listeners, log directories and KRaft controllers.
import type { DeployedConfigReader } from '../../../model/component.js';
import { readProperties, splitList } from '../../../service-files/formats/properties-parser.js';
import { parseCertComment } from '../security/certificate-line.js';
import { LISTENER_KEYSTORE_KEY } from '../security/listener-certificate.js';
import { PLAINTEXT_LISTENER, listenerPortKey } from './listeners.js';
import { readReplacedHosts } from '../quorum/replaced-hosts-config.js';

const parseListeners = (list: string | undefined) =>
  splitList(list).flatMap((listener) => {
    const [, name = '', address = '', port = ''] = /^([^:]+):\/\/(.*):(\d+)$/.exec(listener) ?? [];
    const portKey = listenerPortKey(name);
    return portKey === undefined ? [] : [{ address, port: [portKey, Number(port)] as const }];
  });

export const kraftConfigReader: DeployedConfigReader = {
  dirsKey: 'log.dirs',
  anyMemberSuffices: true,
  read(text) {
    const properties = readProperties(text);
    const id = properties.get('node.id') ?? '';
    const listeners = parseListeners(properties.get('listeners'));
    const advertised = parseListeners(properties.get('advertised.listeners')).map(
      ({ address, port: [name, port] }) => [name, `${address}:${port}`] as const,
    );
    const certificate = parseCertComment(text);
    const replaced = readReplacedHosts(text);
    return {
      id: /^\d+$/.test(id) ? Number(id) : null,
      address: listeners[0]?.address ?? null,
      ports: Object.fromEntries(listeners.map(({ port }) => port)),
      dataDirs: splitList(properties.get('log.dirs')),
      quorumMembers: new Map(
        splitList(properties.get('controller.quorum.bootstrap.servers')).map((member) => {
          const at = member.lastIndexOf(':');
          return [member.slice(0, at), member.slice(at + 1)] as const;
        }),
      ),
      chroot: null,
      ...(advertised.length > 0 && { advertised: Object.fromEntries(advertised) }),
      ...(properties.has(LISTENER_KEYSTORE_KEY) && { hasListenerKeystore: true }),
      ...(certificate !== null && { certificate: { authority: certificate.authority, until: certificate.until } }),
      ...(listeners.some(({ port: [name] }) => name === PLAINTEXT_LISTENER.port) && { open: true }),
      ...(replaced.length > 0 && { replaced }),
    };
  },
};
