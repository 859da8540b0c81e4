import { AppError } from '../../../errors/app-error.js';
import type { BrokerClient } from '../../../wire/kafka-4/broker.js';
import { brokerErrorOf, type KafkaErrorName, type RequiredOperation } from '../../../wire/kafka-4/errors.js';
import { numberField, nullableField, structField, stringField } from '../../../wire/kafka-4/shape.js';

export const errorFieldsGuard = structField({ errorCode: numberField, errorMessage: nullableField(stringField) });

/** @param accepted error codes that count as success */
export function throwOnErrorCode(
  { host }: Pick<BrokerClient, 'host'>,
  problem: string,
  response: { readonly errorCode: number; readonly errorMessage?: string | null },
  accepted: readonly KafkaErrorName[] = [],
  operation?: RequiredOperation,
): void {
  const error = brokerErrorOf(response, accepted, operation);
  if (error !== null) throw new AppError('WIRE_FAILED', `${problem}: ${error.message}`, { where: { host }, todo: error.todo });
}
