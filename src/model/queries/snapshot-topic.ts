/** The topic for snapshots of the hot list job's totals, each with the offsets that it covers. */
export const HOT_LIST_SNAPSHOT_TOPIC = 'fams-ops-snapshots';
