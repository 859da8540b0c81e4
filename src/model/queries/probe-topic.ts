/** The test topic that only fams-ops uses: for the round trip of `verify`, and to measure produce latency. */
export const PROBE_TOPIC = 'fams-ops-probe';
