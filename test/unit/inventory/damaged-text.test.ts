// Fuzz tests with corrupted or very long inventories and command-line arguments.
import { describe, expect, it } from 'vitest';
import { parseSshTargets } from '../../../src/inventory/targets.js';
import { changeHostAddress } from '../../../src/inventory/text/change-address.js';
import { parseListenAddress } from '../../../src/views/web/address.js';
import { cpuTimer } from '../../support/runner/cpu-time.js';
import { FUZZ_TIMEOUT_MS } from '../../support/fuzz/fuzz-limits.js';
import { fuzzTextParser } from '../../support/fuzz/fuzz-text.js';
import { parse } from './read.js';

const INVENTORY = `# the cluster
cluster: fams
ssh: { user: fams, port: 22 }
clients: [10.20.0.0/16]
hosts:
  - 10.0.0.1 # first
  - &two { address: 10.0.0.2, roles: [kafka], kafka: { config: { num.partitions: 3 } } }
  - address: 10.0.0.3
    name: "three"
topics: [{ name: clicks, partitions: 3 }]
`;

describe('parsing yields a value or one clear error', { timeout: FUZZ_TIMEOUT_MS }, () => {
  it('for an inventory, also when a host is replaced', () =>
    fuzzTextParser(
      [INVENTORY],
      (text) => {
        parse(text);
        return changeHostAddress(text, { from: '10.0.0.2', to: '10.0.0.9', ids: { brokerId: 2 } });
      },
      { runs: 30, long: 4096 },
    ));
  it('for the addresses given to init', () =>
    fuzzTextParser(['fams@10.0.0.1-3:22', '10.0.0.{1,2,7}', 'a.example.org,b.example.org'], (text) => parseSshTargets([text])));
  it('for the listen address of the dashboard', () =>
    fuzzTextParser(['127.0.0.1:8090', '[::1]:8090'], (text) => parseListenAddress(text, '--web')));
});

it('splits a list of addresses at commas with spaces around them, in linear time', () => {
  expect(parseSshTargets(['a  ,  b, ,c,']).map(({ address }) => address)).toEqual(['a', 'b', 'c']);
  const cpuMs = cpuTimer();
  expect(() => parseSshTargets([`a,b${' '.repeat(60_000)}c`])).toThrow();
  expect(cpuMs()).toBeLessThan(1000);
});
