// JVM flags by Java version.
import { describe, expect, it } from 'vitest';
import { serviceJvmFlags, consoleToolJvmFlags } from '../../../src/service-files/jvm.js';

const java = (version: string, major: number) => ({ home: '/java', version, major });

describe('JVM flags', () => {
  it('use the legacy GC log options up to Java 8 and unified logging afterwards', () => {
    expect(serviceJvmFlags(java('1.8.0_412', 8), '512m', 'kafka')).toContain('-Xloggc:kafka-gc.log');
    for (const major of [9, 11, 17, 21, 25]) {
      const flags = serviceJvmFlags(java(String(major), major), '512m', 'kafka');
      expect(flags).toContain('-Xlog:gc*:file=kafka-gc.log:time:filecount=5,filesize=10M');
      expect(flags.filter((flag) => /Xloggc|PrintGC|GCLogFile/.test(flag))).toEqual([]);
    }
  });

  it.each([
    ['1.8.0_91', 8, false],
    ['1.8.0_92', 8, true],
    ['1.8.0_412-b08', 8, true],
    ['1.8.0', 8, false],
    ['11.0.2', 11, true],
  ])('exit on OutOfMemoryError if Java %s supports it', (version, major, supported) => {
    expect(serviceJvmFlags(java(version, major), '1g', 'kafka').includes('-XX:+ExitOnOutOfMemoryError')).toBe(supported);
  });

  it.each([
    [17, false],
    [21, false],
    [24, true],
    [25, true],
  ])('allow native code on Java %i: %s', (major, expected) => {
    for (const flags of [serviceJvmFlags(java(String(major), major), '1g', 'kafka'), consoleToolJvmFlags(java(String(major), major))])
      expect(flags.includes('--enable-native-access=ALL-UNNAMED')).toBe(expected);
  });
});
