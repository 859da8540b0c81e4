// AbortSignal helpers. Operations on all hosts share a few signals, so Node's warning at over ten listeners is a false alarm.
import { setMaxListeners } from 'node:events';

/** Aborts when any of the signals does. Use this instead of AbortSignal.any, whose result has the default limit of ten listeners. */
export function combineAbortSignals(...signals: readonly (AbortSignal | undefined)[]): AbortSignal {
  return disableMaxListenersWarning(AbortSignal.any(signals.filter((signal) => signal !== undefined)));
}

export function disableMaxListenersWarning(signal: AbortSignal): AbortSignal {
  setMaxListeners(0, signal);
  return signal;
}

/** Calls the listener once on abort. The caller must remove it (removeEventListener) when it stops waiting. */
export function whenAborted(signal: AbortSignal | undefined, listener: () => void): void {
  if (signal !== undefined) disableMaxListenersWarning(signal).addEventListener('abort', listener, { once: true });
}
