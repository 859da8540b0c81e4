// Injects what a power loss leaves in a file: nothing, its first part, or NUL bytes.
import type { Bed } from '../bed/bed.js';

export type FileDamage = 'empty' | 'truncated' | 'zeroed';

const SCRIPT = `
  cd /home/fams
  for file in $2; do
    [ -s "$file" ] || continue
    chmod u+w "$file"
    size=$(wc -c <"$file")
    case $1 in
      empty) truncate -s 0 "$file" ;;
      truncated) truncate -s $((size > 3 ? size - 3 : 0)) "$file" ;;
      zeroed) truncate -s 0 "$file"; truncate -s "$size" "$file" ;;
    esac
    echo "$PWD/$file"
  done`;

/** Returns the paths of the damaged files. @param globs relative to the home directory */
export async function damageFiles(bed: Bed, host: number, damage: FileDamage, globs: readonly string[]): Promise<readonly string[]> {
  const { code, stdout, stderr } = await bed.user(host, ['sh', '-ec', SCRIPT, 'sh', damage, globs.join(' ')]);
  if (code !== 0 || stdout === '') throw new Error(`could not damage ${globs.join(' ')} on host ${host}: ${stderr}`);
  return stdout.trimEnd().split('\n');
}

/** The hosts come back with their services stopped. */
export async function cutPower(bed: Bed, ...hosts: readonly number[]): Promise<void> {
  await Promise.all(hosts.map((host) => bed.kill(host)));
  for (const host of hosts) await bed.boot(host);
}

/** A power loss after which the host's broker cannot start, on either Kafka generation. */
export async function cutPowerAndDamageCheckpoints(bed: Bed, host: number): Promise<readonly string[]> {
  await cutPower(bed, host);
  return damageFiles(bed, host, 'zeroed', ['kafka-logs/*-offset-checkpoint']);
}
