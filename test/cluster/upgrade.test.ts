// A cluster that an earlier release has built keeps its services, records and totals. Run one row with `-t 'from 0.9.0'`.
// upgrade-pair and upgrade-connect have the cases of a standby and of Kafka Connect.
import { JAVA_UPDATES } from './upgrades/java-updates.js';
import { PROGRAM_STATE, STORED_STATE } from './upgrades/stored-state.js';
import { SUBMITTED_APPLICATION } from './upgrades/submitted-application.js';
import { SUDO } from './upgrades/sudo.js';
import { describeUpgrade, SAMPLE_JOB, type Release } from './upgrades/suite.js';
import { SUPERVISORS } from './upgrades/supervisors.js';

/** The changelog must give the reason for each restart. The brokers restart for the flushing of 0.11.0. */
const RELEASES: readonly Release[] = [
  { version: '0.1.0', commit: 'c56486b5', kraftRestarts: null, scenario: SUBMITTED_APPLICATION },
  { version: '0.4.0', commit: 'ffba68f3', kraftRestarts: ['controller', 'kafka'], scenario: SAMPLE_JOB },
  { version: '0.5.0', commit: '6872b38e', kraftRestarts: ['kafka'], scenario: SUPERVISORS },
  { version: '0.7.0', commit: 'b7c945c0', kraftRestarts: ['kafka'], scenario: JAVA_UPDATES },
  { version: '0.8.0', commit: '59f59ff6', kraftRestarts: ['kafka'], scenario: SUDO },
  { version: '0.9.0', commit: '7a265f4d', kraftRestarts: ['kafka'], scenario: STORED_STATE },
  { version: '0.10.0', commit: '239a4f7b', kraftRestarts: ['kafka'], scenario: PROGRAM_STATE },
];

for (const release of RELEASES) describeUpgrade(release);
