// Type guards for the Kafka message fields that fams-ops uses. Kafka's schemas define the encoding; the guards add TypeScript types.
import { isProtocolArray, isProtocolStruct, type ProtocolStruct, type ProtocolFieldValue } from './codec.js';

/** A type guard for a struct also accepts fields that it does not list. */
export type FieldTypeGuard<T extends ProtocolFieldValue> = (value: ProtocolFieldValue | undefined) => value is T;
export type StructFields<T extends ProtocolStruct> = { readonly [K in keyof T]: FieldTypeGuard<T[K]> };

export const numberField: FieldTypeGuard<number> = (value) => typeof value === 'number';
export const booleanField: FieldTypeGuard<boolean> = (value) => typeof value === 'boolean';
export const stringField: FieldTypeGuard<string> = (value) => typeof value === 'string';
export const bytesField: FieldTypeGuard<Buffer> = (value) => Buffer.isBuffer(value);

export const nullableField =
  <T extends ProtocolFieldValue>(shape: FieldTypeGuard<T>): FieldTypeGuard<T | null> =>
  (value): value is T | null =>
    value === null || shape(value);

export const arrayField =
  <T extends ProtocolFieldValue>(item: FieldTypeGuard<T>): FieldTypeGuard<readonly T[]> =>
  (value): value is readonly T[] =>
    isProtocolArray(value) && value.every(item);

export function structField<T extends ProtocolStruct>(fields: StructFields<T>): FieldTypeGuard<T> {
  const shapes = Object.entries<FieldTypeGuard<ProtocolFieldValue>>(fields);
  return (value): value is T => isProtocolStruct(value) && shapes.every(([name, shape]) => shape(value[name]));
}

export const structArray = <T extends ProtocolStruct>(fields: StructFields<T>): FieldTypeGuard<readonly T[]> =>
  arrayField(structField(fields));
