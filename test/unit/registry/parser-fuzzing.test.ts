// Fuzz tests for the parsers of status pages, state files and documents.
import * as fc from 'fast-check';
import { describe, it } from 'vitest';
import { parseCalculatorEpoch, parseHotList } from '../../../src/features/streaming/hot-list/document.js';
import { readProperties } from '../../../src/service-files/formats/properties-parser.js';
import { parseJobState } from '../../../src/features/streaming/job-state.js';
import { parseOffsetSamples } from '../../../src/model/queries/offset-samples/ring-parser.js';
import { parseReplicaBytes } from '../../../src/kafka/live/replica-sizes.js';
import { parseMasterStatus } from '../../../src/features/streaming/spark/master-status.js';
import { parseIdentityRecord } from '../../../src/plan/resolve/ids.js';
import { FUZZ_TIMEOUT_MS } from '../../support/fuzz/fuzz-limits.js';
import { fuzzTextParser } from '../../support/fuzz/fuzz-text.js';

const properties = fc
  .array(fc.constantFrom('key', ' ', '\t', '\f', '=', ':', '#', '!', '\\', '\\u', '00e9', 'd800', '\n', '\r', '\r\n', '\u2028', 'é'), {
    size: 'medium',
  })
  .map((tokens) => tokens.join(''));

const WORKER = { host: '10.0.0.1', port: 7078, cores: 2, coresused: 1, memory: 1024, memoryused: 512, state: 'ALIVE' };
const APP = { id: 'app-1', name: 'calculator', state: 'RUNNING', cores: 2 };
const MASTER = JSON.stringify({ url: 'spark://10.0.0.1:7077', status: 'ALIVE', workers: [WORKER], activeapps: [APP] });

const PAGE = { rank: 1, page: 'page1', popularity: 1.5, records: 2, clicks: 3, stay: 4.5, likes: -1 };
const LIST = JSON.stringify({
  epoch: 1,
  batchTime: '2026-01-02T03:04:05.000Z',
  day: '2026-01-02',
  offsets: { 0: { from: 1, next: 2 } },
  records: 1,
  malformed: 0,
  top: [PAGE],
});

/** An invalid status is rejected with one sentence, to which the caller adds the host. */
const isInvalidStatus = (error: unknown): boolean =>
  error instanceof SyntaxError || (error instanceof Error && error.message.startsWith('the response is not a Spark master status'));

describe('returns a value or one clear error for', { timeout: FUZZ_TIMEOUT_MS }, () => {
  it('a Spark master status', () => fuzzTextParser([MASTER], (text) => parseMasterStatus(JSON.parse(text)), { isClear: isInvalidStatus }));
  it('a hot list and its commit', () => fuzzTextParser([LIST, '12 345'], (text) => [parseHotList(text), parseCalculatorEpoch(text)]));
  it('a job state', () =>
    fuzzTextParser(['{"state":"running","pid":12,"at":"2026-01-02T03:04:05Z","lag":{"0":1},"records":5}'], parseJobState));
  it('an identity record', () => fuzzTextParser(['{"schemaVersion":1,"cluster":"fams","component":"kafka","id":1}'], parseIdentityRecord));
  it('a properties file', () =>
    fuzzTextParser(['# a\n! b\n\nlog.dirs = /a , /b\nport: 9092\r\nlist=a,\\\n   b\nk\\u0041\\:x=\\t1\\u00e9\n'], readProperties, {
      generated: properties,
    }));
  it('offset samples', () =>
    fuzzTextParser(['ring 60\nmarks 1000 2\nx-0 5 1\ny-y-12 7 2\n@0 .\n@60 2:8:2 .\n@120 2:- z-0:1:0 .\n'], (text) =>
      parseOffsetSamples('h', text),
    ));
  it('segment sizes', () => fuzzTextParser(['120 /data/logs/clicks-0/00000000000000000000.log\n7 /d/a-b-1/1.log\n'], parseReplicaBytes));
});
