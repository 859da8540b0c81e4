// Typed definition of a Kafka API call: the request and response fields that fams-ops uses.
import type { ProtocolStruct } from './codec.js';
import type { KafkaApiName } from './names.js';
import { structField, type FieldTypeGuard, type StructFields } from './shape.js';

export interface KafkaApiCall<Req extends ProtocolStruct, Res extends ProtocolStruct> {
  readonly name: KafkaApiName;
  /** Request fields that the caller omits get the default from Kafka's message schema. */
  readonly request: FieldTypeGuard<Req>;
  readonly response: FieldTypeGuard<Res>;
  /** Highest API version that has the fields that fams-ops uses. Later versions of some APIs identify topics only by id. */
  readonly maxVersion: number;
}

export const defineKafkaApiCall = <Req extends ProtocolStruct, Res extends ProtocolStruct>(
  name: KafkaApiName,
  request: StructFields<Req>,
  response: StructFields<Res>,
  maxVersion = Infinity,
): KafkaApiCall<Req, Res> => ({ name, request: structField(request), response: structField(response), maxVersion });
