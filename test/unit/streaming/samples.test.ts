// Tells the producer's samples from real events.
import { expect, it } from 'vitest';
import { isRealEvent, isSample } from '../../../src/features/streaming/producer/samples.js';

it.each([
  ['page37|5|1.5119|-1', true, false],
  ['page37|5|1.5119122|-1', false, true],
  ['hello', false, false],
  ['', false, false],
  ['page37.html|5|1.5119|-1', false, true],
  ['{"page": "/posts/7"}', false, true],
  ['192.0.2.1 - - [17/Apr/2015:20:00:00 +0800] "GET /a HTTP/1.1" 200 5', false, true],
  ['2015-04-17 12:00:00 10.0.0.1 GET /a - 80 - 192.0.2.1 Mozilla - 200 0 0 5', false, true],
])('%j is a sample: %s; a real event: %s', (record, sample, real) => {
  expect([isSample(record), isRealEvent(record)]).toEqual([sample, real]);
});
