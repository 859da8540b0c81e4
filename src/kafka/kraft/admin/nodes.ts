// Requests that list and unregister brokers and controllers, including those that are down.
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { ERROR_FIELDS, throwOnErrorCode } from './error-codes.js';
import { booleanField, numberField, stringField, structArray } from '../../../wire/kafka-4/shape.js';

export interface BrokerRegistration {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  /** The broker has missed its heartbeats or lags behind the metadata log. It leads no partition and is hidden from clients. */
  readonly fenced: boolean;
}

const describeCluster = defineKafkaApiCall(
  'DescribeCluster',
  { includeFencedBrokers: booleanField },
  {
    ...ERROR_FIELDS,
    clusterId: stringField,
    brokers: structArray({ brokerId: numberField, host: stringField, port: numberField, isFenced: booleanField }),
  },
);

/** Includes fenced brokers. */
export async function readRegisteredBrokers(
  broker: BrokerClient,
): Promise<{ readonly clusterId: string; readonly brokers: readonly BrokerRegistration[] }> {
  const response = await broker.send(describeCluster, { includeFencedBrokers: true });
  throwOnErrorCode(broker, 'Could not list the registered brokers', response);
  const brokers = response.brokers.map(({ brokerId, host, port, isFenced }) => ({ id: brokerId, host, port, fenced: isFenced }));
  return { clusterId: response.clusterId, brokers: brokers.toSorted((a, b) => a.id - b.id) };
}

const CONTROLLER_ENDPOINT_TYPE = 2;
const describeControllers = defineKafkaApiCall(
  'DescribeCluster',
  { endpointType: numberField },
  {
    ...ERROR_FIELDS,
    brokers: structArray({ brokerId: numberField, host: stringField, port: numberField }),
  },
);

/** Lists all registered controllers, voters or not. Only a controller can serve this request. */
export async function readRegisteredControllers(controller: BrokerClient): Promise<readonly Omit<BrokerRegistration, 'fenced'>[]> {
  const response = await controller.send(describeControllers, { endpointType: CONTROLLER_ENDPOINT_TYPE });
  throwOnErrorCode(controller, 'Could not list the registered controllers', response);
  return response.brokers.map(({ brokerId, host, port }) => ({ id: brokerId, host, port }));
}

const unregisterCall = defineKafkaApiCall('UnregisterBroker', { brokerId: numberField }, ERROR_FIELDS);

/** Unregisters a decommissioned broker, which would otherwise block `metadata.version` upgrades. */
export async function unregisterBroker(broker: BrokerClient, id: number): Promise<void> {
  const response = await broker.send(unregisterCall, { brokerId: id });
  throwOnErrorCode(broker, `Could not unregister broker ${id}`, response, ['BROKER_ID_NOT_REGISTERED']);
}

const unregisterControllerCall = defineKafkaApiCall('UnregisterController', { controllerId: numberField }, ERROR_FIELDS);

/** Unregisters a decommissioned controller. It must be removed from the quorum first. */
export async function unregisterController(broker: BrokerClient, id: number): Promise<void> {
  const response = await broker.send(unregisterControllerCall, { controllerId: id });
  throwOnErrorCode(broker, `Could not unregister controller ${id}`, response, ['CONTROLLER_ID_NOT_REGISTERED']);
}
