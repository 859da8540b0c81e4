// The secrets and certificates of connectors on the workers' hosts.
import { requireScriptSuccess, loadRemoteScript } from '../../../hosts/session/scripts.js';
import type { HostName } from '../../../model/cluster.js';
import type { ResolvedInstances } from '../../../model/component.js';
import type { ConnectAdmin, ConnectorFiles } from '../model/admin.js';
import type { LiveCluster } from '../../../model/live.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { certificateNameOf, secretsDirOf } from '../model/names.js';

const SCRIPT_MS = 20_000;

export function connectorFileAccess(
  resolved: ResolvedInstances,
  live: LiveCluster,
): Pick<ConnectAdmin, 'files' | 'readSecret' | 'removeFiles'> {
  const { cluster } = resolved;
  async function runScript(host: HostName, script: string, args: readonly string[], what: string): Promise<string> {
    const session = live.session(host);
    // A secret can be binary, and latin1 keeps every byte.
    const options = { deadlineMs: SCRIPT_MS, encoding: 'latin1' } as const;
    return requireScriptSuccess(session, await session.run(loadRemoteScript(script), args, options), what).stdout;
  }
  const dirsOf = (name: HostName) => {
    const host = cluster.hosts.find((one) => one.name === name);
    if (host === undefined) throw new Error(`host ${name} is not in the inventory`);
    return { conf: hostDirsOf(cluster, host).conf, secrets: secretsDirOf(cluster, host) };
  };
  return {
    async files(host) {
      const { conf, secrets } = dirsOf(host);
      return parseFiles(await runScript(host, 'connector-files', [conf, secrets], 'list the files of the connectors'));
    },
    readSecret: async (host, file) =>
      Buffer.from(await runScript(host, 'secret', [`${dirsOf(host).secrets}/${file}`], `read the secret ${file}`), 'latin1'),
    async removeFiles(host, files, connector) {
      const { conf, secrets } = dirsOf(host);
      const certificate = connector === null ? [] : ['crt', 'pem'].map((type) => `${conf}/${certificateNameOf(connector)}.${type}`);
      await runScript(
        host,
        'connector-remove',
        [...files.map((file) => `${secrets}/${file}`), ...certificate],
        'remove the files of a connector',
      );
    },
  };
}

const parseFiles = (text: string): ConnectorFiles => ({
  secrets: new Map(
    [...text.matchAll(/^([0-9a-f]{64}) [ *]([\w.-]+@[\w.-]+@\d+(?:\.\w+)?)$/gm)].map(([, hash = '', file = '']) => [file, hash]),
  ),
  certificates: [...text.matchAll(/^certificate connector-([\w.-]+)\.pem$/gm)].map(([, name = '']) => name),
});
