// Disk usage forecast for each file system of a broker.
import { expect, it } from 'vitest';
import { parseOffsetSamples } from '../../../../../src/model/queries/offset-samples/ring-parser.js';
import { mergeOffsetSamples } from '../../../../../src/model/queries/offset-samples/merge.js';
import { DailyWriteRates, forecastDiskUsage } from '../../../../../src/model/queries/offset-samples/disk-forecast.js';
import { parseZkBrokerConfig } from '../../../../../src/kafka/zk/config/node-config.js';
import { clusterFor, provisioned } from '../../../../support/fixtures/facts.js';
import { topicDefaultsOf } from '../../../../support/fixtures/node-config.js';

const HOST = '10.0.0.1';
const ONE = clusterFor({ hosts: [HOST] });
const MB = 1024 * 1024;

it('forecasts from the write rate and the free space, and counts replicas without samples', () => {
  const facts = provisioned(ONE);
  const [broker] = ONE.placed.filter(({ instance }) => instance.component === 'kafka');
  const dir = broker?.layout.dataDirs[0]?.path ?? '';
  const disk = facts.get(HOST)?.dirs[dir]?.disk;
  if (broker === undefined || disk === undefined || disk === null) throw new Error('no disk');
  const kib = disk.freeKb / 24;
  const rings = `ring 300\nmarks 0 1\npages-0 0 0\n@0 .\n@3600 1:1000:${Math.round(kib)} .\n`;
  const metadata = {
    topics: ['pages', 'new'].map((name) => ({
      name,
      partitions: [{ partition: 0, leader: 0, replicas: [0], isr: [0] }],
      config: {},
      inherited: topicDefaultsOf(parseZkBrokerConfig, {}),
    })),
  };
  const bytes = new Map([
    [
      dir,
      new Map([
        ['pages/0', 1024 * kib],
        ['new/0', MB],
        ['gone/0', MB],
      ]),
    ],
  ]);
  const forecast = (text: string) =>
    forecastDiskUsage(broker, bytes, {
      facts,
      rates: new DailyWriteRates(mergeOffsetSamples([parseOffsetSamples(HOST, text)])),
      metadata,
    });
  const expected = { host: HOST, mount: disk.mount, freeBytes: disk.freeKb * 1024 };
  const [outlook] = forecast(rings);
  expect(outlook).toMatchObject({ ...expected, period: { from: 0, to: 3_600_000 }, unknown: 1 });
  // The sampled hour filled 1/24 of the free space.
  expect((outlook?.fullAt ?? NaN) / 3_600_000).toBeCloseTo(25, 3);
  expect(forecast('')).toEqual([{ ...expected, fullAt: null, period: null, unknown: 2 }]);
});
