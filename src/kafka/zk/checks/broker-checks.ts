// The broker checks that only Kafka 0.8 has, keyed by the id of the shared check that they follow in a report.
import { kafkaRegistered } from '../../checks/registered.js';
import { kafkaController } from './controller.js';

export const zkBrokerChecks = { [kafkaRegistered.id]: [kafkaController] };
