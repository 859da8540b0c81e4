// Requests that list and unregister brokers and controllers, including those that are down.
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { defineKafkaApiCall } from '../../../wire/kafka-4/call.js';
import { errorFieldsGuard, throwOnErrorCode } from './error-codes.js';
import { booleanField, arrayField, numberField, nullableField, structField, stringField } from '../../../wire/kafka-4/shape.js';

export interface BrokerRegistration {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  /** The broker has missed its heartbeats or lags behind the metadata log. It leads no partition and is hidden from clients. */
  readonly fenced: boolean;
}

const describeCluster = defineKafkaApiCall(
  'DescribeCluster',
  structField({ includeFencedBrokers: booleanField }),
  structField({
    errorCode: numberField,
    errorMessage: nullableField(stringField),
    clusterId: stringField,
    brokers: arrayField(structField({ brokerId: numberField, host: stringField, port: numberField, isFenced: booleanField })),
  }),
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
  structField({ endpointType: numberField }),
  structField({
    errorCode: numberField,
    errorMessage: nullableField(stringField),
    brokers: arrayField(structField({ brokerId: numberField, host: stringField, port: numberField })),
  }),
);

/** Lists all registered controllers, voters or not. Only a controller can serve this request. */
export async function readRegisteredControllers(controller: BrokerClient): Promise<readonly Omit<BrokerRegistration, 'fenced'>[]> {
  const response = await controller.send(describeControllers, { endpointType: CONTROLLER_ENDPOINT_TYPE });
  throwOnErrorCode(controller, 'Could not list the registered controllers', response);
  return response.brokers.map(({ brokerId, host, port }) => ({ id: brokerId, host, port }));
}

const unregisterCall = defineKafkaApiCall('UnregisterBroker', structField({ brokerId: numberField }), errorFieldsGuard);

/** Unregisters a decommissioned broker, which would otherwise block `metadata.version` upgrades. */
export async function unregisterBroker(broker: BrokerClient, id: number): Promise<void> {
  const response = await broker.send(unregisterCall, { brokerId: id });
  throwOnErrorCode(broker, `Could not unregister broker ${id}`, response, ['BROKER_ID_NOT_REGISTERED']);
}

const unregisterControllerCall = defineKafkaApiCall('UnregisterController', structField({ controllerId: numberField }), errorFieldsGuard);

/** Unregisters a decommissioned controller. It must be removed from the quorum first. */
export async function unregisterController(broker: BrokerClient, id: number): Promise<void> {
  const response = await broker.send(unregisterControllerCall, { controllerId: id });
  throwOnErrorCode(broker, `Could not unregister controller ${id}`, response, ['CONTROLLER_ID_NOT_REGISTERED']);
}
