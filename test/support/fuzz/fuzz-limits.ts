// The number of runs, and the guards against hangs and memory growth, that the binary and text fuzzers share.
import { getHeapStatistics } from 'node:v8';
import vm from 'node:vm';
import { IS_FULL_RUN } from '../runner/full-run.js';

/** Fixed, so that failures are reproducible. */
export const FUZZ_SEED = 821;
export const RUN_FACTOR = IS_FULL_RUN ? 10 : 1;
/** For fuzz tests that can exceed the default timeout in `npm run test:full` or on a busy machine. */
export const FUZZ_TIMEOUT_MS = 180_000 * RUN_FACTOR;
/** The most that one input may allocate. */
export const MAX_GROWTH_BYTES = 256 << 20;

const context = vm.createContext({});
const script = new vm.Script('work()');

/** Runs synchronous work in a VM, because a test timeout cannot interrupt an infinite loop. */
export function interruptAfter(timeoutMs: number, work: () => unknown, describeInput: () => string): unknown {
  context['work'] = work;
  try {
    return script.runInContext(context, { timeout: timeoutMs });
  } catch (error) {
    // The error comes from the VM context, so `instanceof` does not work.
    if (typeof error === 'object' && error !== null && 'code' in error && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT')
      throw new Error(`timed out after ${timeoutMs} ms on ${describeInput()}`, { cause: error });
    throw error;
  }
}

/** @returns a function that gives the growth in bytes since this call. Buffers and WebAssembly memory are outside the heap. */
export function memoryMeter(): () => number {
  const used = (): number => {
    const { used_heap_size: heap, external_memory: external } = getHeapStatistics();
    return heap + external;
  };
  const start = used();
  return () => used() - start;
}
