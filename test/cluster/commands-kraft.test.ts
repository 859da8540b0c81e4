// Every command that reads or changes Kafka, on one shared KRaft cluster. The full run adds the differential suite.
import { IS_FULL_RUN } from '../support/runner/full-run.js';
import { KRAFT } from './commands/generations.js';
import { describeCommands } from './commands/suite.js';
import { describeDifferential } from './differential/suite.js';

describeCommands(KRAFT, IS_FULL_RUN ? describeDifferential : undefined);
