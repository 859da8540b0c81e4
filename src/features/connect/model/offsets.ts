// Connect looks up each source partition by its JSON, which it builds again in hash order. If the plugin wrote the keys in another order,
// the REST API lists the partition with a null offset, and a reset succeeds without deleting anything.
import type { ConnectorOffset } from './admin.js';

export const UNREADABLE_OFFSETS =
  "Connect's REST API cannot find the offsets of this plugin, because of the order of the keys in its source partitions";

export const hasUnreadableOffsets = (offsets: readonly ConnectorOffset[]): boolean => offsets.some(({ offset }) => offset === null);
