// The remedy for a damaged identity file. That file is the proof of whose disk this is, so only the user can decide to rewrite it.
import { quoteShellArg } from '../../errors/shell-quote.js';
import type { ComponentSpec, DataDir, DeployedConfig } from '../../model/component.js';
import type { FactsByHost, FileFacts } from '../../model/facts.js';
import type { PlacedInstance } from '../../model/resolved.js';
import { deployedConfigsOf } from '../../service-files/deployed-config.js';
import { RUNNING_CONFIG_COPY_FILE } from '../../service-files/jvm-service.js';
import { parseJsonObject } from '../../util/json.js';

const REWRITE = 'echo "$1" >"$0" && sync "$0"';

/** Empty unless the deployed config lists the directory, and the config that was last started in it is not that of another node. */
export function damagedIdentityAdvice(
  { instance, layout }: PlacedInstance,
  spec: ComponentSpec,
  { path, record }: DataDir,
  facts: FactsByHost,
): readonly string[] {
  const host = facts.get(instance.host.name);
  if (host === undefined) return [];
  const dir = host.dirs[path];
  const { onDisk } = deployedConfigsOf(host, spec, layout);
  if (dir?.kind !== 'dir' || parseJsonObject(dir.identity ?? '') !== null || onDisk?.dataDirs.includes(path) !== true) return [];
  if (wasUsedByAnother(host.files[`${path}/${RUNNING_CONFIG_COPY_FILE}`], spec, onDisk)) return [];
  // The config of a standalone ZooKeeper server has no id.
  const id = onDisk.id ?? record.id;
  const argv = [
    'fams-ops',
    'exec',
    '--limit',
    host.host,
    '--',
    'sh',
    '-c',
    REWRITE,
    `${path}/fams-ops.json`,
    JSON.stringify({ ...record, id }),
  ];
  return [
    `If this is still the disk of ${spec.title} ${id}, rewrite the damaged file before you run "fams-ops provision": ${argv.map(quoteShellArg).join(' ')}`,
  ];
}

/** The copy can be damaged too, so a missing value proves nothing. */
function wasUsedByAnother(copy: FileFacts | undefined, { deployedConfig }: ComponentSpec, own: DeployedConfig): boolean {
  if (copy?.kind !== 'file' || deployedConfig === null) return false;
  const text = copy.text ?? '';
  const { id, address } = deployedConfig.read(text.slice(0, text.lastIndexOf('\n') + 1));
  return (id ?? own.id) !== own.id || (address ?? own.address) !== own.address;
}
