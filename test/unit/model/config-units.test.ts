// Tests how durations and sizes in Kafka's configs are shown.
import { describe, expect, it } from 'vitest';
import { describeConfigValue, humanConfigValue } from '../../../src/model/queries/config-units.js';

describe('a config value in readable form', () => {
  it.each([
    ['retention.ms', '2592000000', '30 d'],
    ['retention.ms', '2592000', '43 min'],
    ['segment.ms', '5400000', '1.5 h'],
    ['log.retention.hours', '168', '7 d'],
    ['offsets.retention.minutes', '10080', '7 d'],
    ['leader.imbalance.check.interval.seconds', '300', '5 min'],
    ['retention.bytes', '50000000000', '50 GB'],
    ['retention.bytes', '1000000000', '1 GB'],
    ['segment.bytes', '1073741824', '1 GiB'],
    ['log.cleaner.dedupe.buffer.size', '134217728', '128 MiB'],
    ['log.cleaner.io.max.bytes.per.second', '5000000', '5 MB/s'],
    ['retention.ms', '-1', 'unlimited'],
    ['log.retention.bytes', '-1', 'unlimited'],
    ['flush.ms', '9223372036854775807', 'unlimited'],
  ])('%s: %s is %s', (key, value, human) => {
    expect([humanConfigValue(key, value), describeConfigValue(key, value)]).toEqual([human, `${value} (${human})`]);
  });

  it.each([
    ['cleanup.policy', 'compact'],
    ['group.max.size', '1000'],
    ['socket.send.buffer.bytes', '-1'],
    ['local.retention.ms', '-2'],
    ['retention.ms', ''],
  ])('%s: %s has no unit', (key, value) => {
    expect([humanConfigValue(key, value), describeConfigValue(key, value)]).toEqual([null, value]);
  });

  it('does not repeat a number that is already readable', () => {
    expect([humanConfigValue('flush.ms', '500'), describeConfigValue('flush.ms', '500')]).toEqual(['500 ms', '500']);
  });
});
