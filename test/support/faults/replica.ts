// Bad blocks in a replica of a running Kafka 4 broker.
import type { Bed } from '../bed/bed.js';

/**
 * `block`: 64 KiB of zeros. With smaller batches that hits a header, which the broker logs when a consumer gets there.
 * `byte`: one changed byte in the records of the first batch, which only a consumer's CRC check notices.
 */
export type SegmentDamage = 'block' | 'byte';

const SCRIPTS: Readonly<Record<SegmentDamage, string>> = {
  block: '[ "$(stat -c %s "$1")" -gt 270336 ] && dd if=/dev/zero of="$1" bs=4096 seek=50 count=16 conv=notrunc',
  byte: String.raw`[ -s "$1" ] && printf '\377' | dd of="$1" bs=1 seek=70 conv=notrunc`,
};

/** Damages the oldest segment. Rejects if it is too short. @param replica such as `orders-0` */
export async function corruptReplica(bed: Bed, host: number, replica: string, damage: SegmentDamage = 'block'): Promise<void> {
  const { code, stderr } = await bed.user(host, ['sh', '-c', `set -- "$HOME/kafka-logs/$0"/*.log; ${SCRIPTS[damage]}`, replica]);
  if (code !== 0) throw new Error(`could not damage ${replica} on host ${host}: ${stderr}`);
}
