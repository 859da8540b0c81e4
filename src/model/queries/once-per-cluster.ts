// Memoizes values that are the same for every instance. Otherwise 1,000 hosts would each render the same 1,000 lines.
import type { ResolvedInstances } from '../component.js';

export function memoizePerCluster<T>(compute: (resolved: ResolvedInstances) => T): (resolved: ResolvedInstances) => T {
  const results = new WeakMap<ResolvedInstances, { readonly value: T }>();
  return (resolved) => {
    const cached = results.get(resolved) ?? { value: compute(resolved) };
    results.set(resolved, cached);
    return cached.value;
  };
}
