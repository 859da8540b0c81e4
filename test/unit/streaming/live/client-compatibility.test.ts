// Detecting whether the brokers still support Kafka 0.8 clients.
import { afterEach, expect, it } from 'vitest';
import { probeLegacyClientSupport } from '../../../../src/features/streaming/live/client-compatibility.js';
import { openTcp } from '../../../../src/hosts/tcp.js';
import { bytesOf } from '../../wire/fixture.js';
import { respond, startFakeBroker } from '../../wire/kafka-0.8/fake-broker.js';
import { metadata, resolvedCluster, topic } from '../../../support/fixtures/evidence.js';
import type { FakeServer } from '../../../support/fakes/fake-server.js';

const NAME = 'user-behavior-topic';
const resolved = resolvedCluster({ topics: [topic(NAME)] });
const running: FakeServer[] = [];
afterEach(async () => {
  for (const server of running.splice(0)) await server.stop();
});

/** Runs the probe. The brokers on the `old` hosts respond; the others close the connection. */
async function probe(old: readonly string[], clusterMetadata = metadata(resolved)): Promise<string | null> {
  const { signal } = new AbortController();
  const modern = await startFakeBroker((socket) => socket.destroy());
  // The fixture is a response to the same request: the correlation id, then the body.
  const legacy = await startFakeBroker((socket, header) => respond(socket, header, bytesOf('kafka/list-offsets').subarray(4)));
  running.push(modern, legacy);
  const live = {
    signal,
    isReachable: () => true,
    session: () => {
      throw new Error('unexpected session');
    },
    dial: (host: string, _port: number, deadlineMs: number) =>
      openTcp('127.0.0.1', (old.includes(host) ? legacy : modern).port, { deadlineMs, signal }),
  };
  return probeLegacyClientSupport(NAME, { resolved, live, metadata: clusterMetadata, deadlineMs: 5000 });
}

it('one responding leader is enough, because another may be starting', async () => {
  expect(await probe(['n2'])).toBeNull();
});

it('returns the reason when no leader responds', async () => {
  expect(await probe([])).toMatch(/the broker closed the connection|the connection was lost/);
});

it('leaves a topic without leaders to the Kafka checks', async () => {
  const clusterMetadata = metadata(resolved);
  expect(await probe([], { ...clusterMetadata, topics: [] })).toBeNull();
});
