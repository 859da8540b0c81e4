// Turns the inventory keys `advertise`, `rack` and `tls` into the settings of a host.
import type { ComponentSettings, Host, TlsFiles } from '../../model/cluster.js';
import { parseAdvertise } from '../schema/client-listener.js';
import type { HostEntryObject, Inventory } from '../schema/schema.js';

export function buildHostNetwork(
  host: HostEntryObject,
  broker: ComponentSettings | undefined,
  inventory: Inventory,
  localPath: (path: string) => string,
): Pick<Host, 'advertise' | 'rack' | 'tls'> {
  const rack = host.rack ?? broker?.config['broker.rack'] ?? '';
  const tlsSetting = (key: keyof TlsFiles): string | undefined => host.tls?.[key] ?? inventory.tls?.[key];
  const [certificate, key, ca] = [tlsSetting('certificate'), tlsSetting('key'), tlsSetting('ca')];
  const hasTls = broker !== undefined && certificate !== undefined && key !== undefined && ca !== undefined;
  return {
    ...(broker !== undefined && host.advertise !== undefined && { advertise: parseAdvertise(host.advertise) }),
    ...(rack !== '' && { rack: String(rack) }),
    ...(hasTls && {
      tls: {
        certificate: localPath(certificate),
        key: localPath(key),
        ca: localPath(ca),
        passphraseEnv: tlsSetting('passphraseEnv') ?? null,
      },
    }),
  };
}
