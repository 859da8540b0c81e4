// ApiVersions and SaslHandshake, the first requests on a connection.
import { defineKafkaApiCall } from './call.js';
import { arrayField, numberField, stringField, structArray } from './shape.js';

export const apiVersionsCall = defineKafkaApiCall(
  'ApiVersions',
  { clientSoftwareName: stringField, clientSoftwareVersion: stringField },
  {
    errorCode: numberField,
    apiKeys: structArray({ apiKey: numberField, minVersion: numberField, maxVersion: numberField }),
  },
);

export const saslHandshakeCall = defineKafkaApiCall(
  'SaslHandshake',
  { mechanism: stringField },
  { errorCode: numberField, mechanisms: arrayField(stringField) },
);
