// Compares the CPU time for the same number of hosts in one inventory and in many, which does not depend on the machine's speed.
import { expect, it } from 'vitest';
import { cpuTimer } from '../../support/runner/cpu-time.js';
import { parse } from './read.js';

it.each(['0.8.2.1', '4.4.0'])('validates the hosts of Kafka %s in linear time', (version) => {
  const cpuMsOf = (hosts: number, times: number): number => {
    const text = `cluster: fams\nkafka: { version: ${version} }\nhosts: [${Array.from({ length: hosts }, (_, i) => `h${i}`).join()}]`;
    const cpuMs = cpuTimer();
    for (let i = 0; i < times; i += 1) parse(text);
    return cpuMs();
  };
  const inSmallInventories = cpuMsOf(200, 30);
  expect(cpuMsOf(6000, 1)).toBeLessThan(2 * inSmallInventories);
});
