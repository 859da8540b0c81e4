// Attributes a host's listening sockets to processes.
import type { ListeningSocket, ServiceFacts } from '../facts.js';

/** A process that exits while facts are collected can still appear as a listener, but it no longer has a command line. */
export const hasExited = ({ pid, command }: ListeningSocket): boolean => pid !== null && command === null;

/** Whether the socket is known to belong to the service's JVM, or to its current start attempt. */
export const belongsTo = ({ pid }: ListeningSocket, service: ServiceFacts | undefined): boolean =>
  pid !== null && pid === (service?.pid ?? service?.attemptPid);
