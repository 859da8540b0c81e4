import { findInPath } from './tools.mjs';

/** Whether npm is making a package, which must be complete because nothing can be added once it is installed. */
export function isPackaging() {
  const { npm_lifecycle_event: event, npm_command: command } = process.env;
  if (event !== 'prepack' && event !== 'prepare') return false;
  // Allow an install from git without Maven: it still works for Kafka 0.8.2.1 with a local release archive (`kafka.bundle`).
  return command === 'pack' || command === 'publish' || findInPath('mvn') !== undefined;
}
