// The names of the topics and groups that fams-ops uses itself.
/** Whether a topic or group is one of fams-ops itself, such as the probe topic or the group of the Connect workers. */
export const isOwnName = (name: string): boolean => name.startsWith('fams-ops-');

/** The test topic that only fams-ops uses: for the round trip of `verify`, and to measure produce latency. */
export const PROBE_TOPIC = 'fams-ops-probe';

/** The topic for snapshots of the hot list job's totals, each with the offsets that it covers. */
export const HOT_LIST_SNAPSHOT_TOPIC = 'fams-ops-snapshots';
