import { defineHostDataSource } from '../../../model/checks/sources.js';
import { restartRemedy } from '../../../model/checks/findings.js';
import { instanceOnHost } from '../../../model/queries/instances.js';
import { querySparkMaster } from '../../live/spark-masters.js';
import { SPARK_MASTER } from '../paths.js';

const REQUEST_TIMEOUT_MS = 5000;
/** Added to the read deadline so that the request's own timeout, which has a more specific error, fires first. */
const TIMEOUT_MARGIN_MS = 2000;

export const sparkMasterStatusSource = defineHostDataSource({
  id: 'master',
  of: SPARK_MASTER,
  what: "the Spark master's web UI",
  fix: (host) => restartRemedy(SPARK_MASTER, host),
  deadlineMs: REQUEST_TIMEOUT_MS + TIMEOUT_MARGIN_MS,
  read: (host, { resolved, live }) => querySparkMaster(instanceOnHost(host, SPARK_MASTER, resolved), live, REQUEST_TIMEOUT_MS),
});
