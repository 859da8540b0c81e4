const UNITS: Readonly<Record<string, number>> = { k: 1, m: 1024, g: 1024 * 1024 };

/** Converts a size such as `512m` to KiB. A size without a unit is in bytes. */
export function heapSizeToKb(heap: string): number {
  const [, digits, unit] = /^(\d+)([kmg]?)$/i.exec(heap) ?? [];
  if (digits === undefined) throw new Error(`invalid heap size: ${heap}`);
  return unit ? Number(digits) * (UNITS[unit.toLowerCase()] ?? 1) : Math.ceil(Number(digits) / 1024);
}

export const MIN_HEAP_KB = 32 * 1024;

export const isHeapSize = (text: string): boolean => /^[1-9]\d{0,8}[kKmMgG]$/.test(text);
