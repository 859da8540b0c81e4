// The command table: every command that reads or changes Kafka, run on both generations. The rows of one generation share a cluster and
// run in this order. test/cli/command-table.test.ts fails for a command that is neither here nor in WITHOUT_KAFKA.
import type { Generation } from './generations.js';
import { APPLICATION_ROWS } from './application-rows.js';
import { BACKUP_ROWS } from './backup-rows.js';
import { CONNECTOR_ROWS, FAILOVER_ROW } from './connector-rows.js';
import { GROUP_ROWS } from './group-rows.js';
import { HOST_ROWS, TEARDOWN_ROWS } from './host-rows.js';
import { INSPECTION_ROWS } from './inspection-rows.js';
import { BUILD_ROWS, CHANGE_ROWS } from './provision-rows.js';
import type { Row } from './row.js';
import { SERVICE_ROWS } from './service-rows.js';
import { STREAMING_ROWS } from './streaming-rows.js';
import { PURGE_ROW, TOPIC_ROWS } from './topic-rows.js';
import { HOT_LIST_ROWS } from './hot-list-rows.js';

const ROWS = [
  ...BUILD_ROWS,
  ...TOPIC_ROWS,
  ...BACKUP_ROWS,
  ...GROUP_ROWS,
  ...CONNECTOR_ROWS,
  FAILOVER_ROW,
  ...APPLICATION_ROWS,
  ...HOT_LIST_ROWS,
  ...CHANGE_ROWS,
  ...SERVICE_ROWS,
  ...INSPECTION_ROWS,
  ...HOST_ROWS,
  ...STREAMING_ROWS,
  PURGE_ROW,
  ...TEARDOWN_ROWS,
];

export const rowsOf = ({ id }: Generation): readonly Row[] => ROWS.filter(({ only = id }) => only === id);

/** Commands that need no row, each with the reason. */
export const WITHOUT_KAFKA: Readonly<Record<string, string>> = {
  bundle: "downloads software to the operator's machine",
  demo: 'runs provision and launch on its own local cluster, so it cannot use the shared one',
  doctor: "examines the operator's machine",
  firewall: 'prints rules from the inventory',
  init: 'writes an inventory',
  monitor: 'writes files from the inventory',
  'monitor install': 'runs verify and backup; see monitor.test.ts',
  'monitor run': 'runs verify and backup; see monitor.test.ts',
  'monitor silence': "writes a file on the monitor's machine",
  'monitor status': "reads files on the monitor's machine",
  'monitor uninstall': "removes files on the monitor's machine",
  render: 'writes files from the inventory',
  submit: "runs the user's Spark application and sends no request to Kafka itself",
  unlock: 'removes lock files over SSH',
};
