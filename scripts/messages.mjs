// Extracts the schemas of the Kafka 4 protocol from kafka-clients, unless protocol/ is up to date. In a clone, a failure is only a warning:
// Kafka 0.8.2.1 does not need them. A package must have them, because they cannot be added after it is installed.
import { cacheDirectory } from '../dist/bundle/cache.js';
import { extractProtocolSchemas } from '../dist/bundle/messages.js';
import { protocolSchemaNames } from '../dist/wire/kafka-4/names.js';
import { isPackaging } from './packaging.mjs';
import { createProgress } from './progress.mjs';

const { log, detail } = createProgress();

try {
  await extractProtocolSchemas(protocolSchemaNames, { cacheDir: cacheDirectory(process.env), progress: log, detail });
} catch (error) {
  const cause = [error.message, ...(error.todo ?? [])].join('\n  ');
  if (isPackaging()) {
    log(`error: Cannot package fams-ops without the Kafka 4 protocol schemas (protocol/messages.json).\n  ${cause}`);
    process.exitCode = 1;
  } else log(`warning: The Kafka 4 protocol schemas are missing, so this build cannot operate Kafka 4.\n  ${cause}`);
}
