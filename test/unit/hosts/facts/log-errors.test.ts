// The errors that facts.sh finds in log4j logs, in each supported shell.
// @module-tag linux
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { gatherFacts } from '../../../../src/hosts/facts/gather.js';
import type { HostFacts } from '../../../../src/model/facts.js';
import type { LogErrors } from '../../../../src/model/log-errors.js';
import { SHELLS } from '../../../support/fakes/test-shells.js';
import { TestService } from '../../../support/fakes/test-service.js';
import { waitUntil } from '../../../support/runner/wait-until.js';

const TIMEOUT_MS = 60_000;
const STARTED = Date.parse('2026-03-05T10:00:00Z');
const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0)) await cleanup();
});

/** Formats a log4j timestamp in the local time zone. */
function stamp(epochMs: number): string {
  const date = new Date(epochMs);
  const two = (value: number): string => String(value).padStart(2, '0');
  const day = [date.getFullYear(), two(date.getMonth() + 1), two(date.getDate())].join('-');
  return `${day} ${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())},123`;
}

describe.each(SHELLS)('%s', (shell) => {
  interface HostWithLog {
    readonly home: string;
    log(text: string): void;
    facts(): Promise<HostFacts>;
    complaints(): Promise<LogErrors | null | undefined>;
  }

  /** Starts a service whose recorded start time is STARTED. */
  async function host(): Promise<HostWithLog> {
    const service = new TestService(shell);
    cleanups.push(() => service.remove());
    service.runs('exec sleep 1000');
    await service.call('start');
    await waitUntil('the process', TIMEOUT_MS, () => Promise.resolve(service.has('since') || service.out));
    writeFileSync(join(service.base, 'run', 'kafka.since'), `${STARTED / 1000}\n`);
    const { home } = service.host;
    const path = join(home, 'kafka.log');
    const facts = (): Promise<HostFacts> =>
      gatherFacts(
        service.host.session(),
        {
          home,
          base: service.base,
          javaHome: null,
          files: [],
          dirs: [],
          bundles: [],
          names: [],
          services: ['kafka', 'zookeeper'],
          logs: { kafka: path, zookeeper: join(home, 'zookeeper.log') },
          dataDirs: [join(home, 'zk_data')],
          counted: { [join(home, 'zk_data')]: 'version-2/snapshot.' },
        },
        { deadlineMs: TIMEOUT_MS, signal: new AbortController().signal },
      );
    return {
      home,
      log: (text) => {
        writeFileSync(path, text);
      },
      facts,
      complaints: async () => (await facts()).services.kafka?.complaints,
    };
  }

  it("reads the UTC times of an application's log", { timeout: TIMEOUT_MS }, async () => {
    const testHost = await host();
    const [before, after] = [STARTED - 1000, STARTED + 1000].map((ms) => `${new Date(ms).toISOString()} java.lang.OutOfMemoryError`);
    testHost.log(`${before}\n${after}\n`);
    expect(await testHost.complaints()).toEqual({ readable: true, count: 1, newest: after });
  });

  it('reports the latest severe error since the process started, including in stack traces', { timeout: TIMEOUT_MS }, async () => {
    const testHost = await host();
    testHost.log(
      [
        `${stamp(STARTED - 60_000)} FATAL KafkaServerStartable [main] of the process before`,
        'java.lang.OutOfMemoryError: of the process before',
        `${stamp(STARTED + 1000)} INFO  KafkaServer [main] started; the topic is NONFATALLY named`,
        `${stamp(STARTED + 60_000)} ERROR Log [kafka-scheduler-1] Uncaught exception`,
        'java.io.IOException: No space left on device',
        `${stamp(STARTED + 61_000)} WARN  Other \u0000\u00ff\u00e9 [x] fine`,
        '',
      ].join('\n'),
    );
    const { services } = await testHost.facts();
    expect(services.kafka?.complaints).toEqual({ readable: true, count: 1, newest: 'java.io.IOException: No space left on device' });
    // ZooKeeper is not running.
    expect(services.zookeeper?.complaints).toBeNull();
  });

  it('recognizes each kind of severe error', { timeout: TIMEOUT_MS }, async () => {
    const testHost = await host();
    const errorLines = [
      'FATAL [KafkaApi-3] Halting due to unrecoverable I/O error while handling produce request: ',
      'ERROR Acceptor [kafka-socket-acceptor] Error while accepting connection java.io.IOException: Too many open files',
      'ERROR LogCleaner [kafka-log-cleaner-thread-0] [kafka-log-cleaner-thread-0], Error due to ',
      'ERROR NIOServerCnxnFactory [x] Thread Thread[x] died java.lang.OutOfMemoryError: Java heap space',
    ];
    for (const errorLine of errorLines) {
      testHost.log(`${stamp(STARTED + 5000)} ${errorLine}\n`);
      expect(await testHost.complaints()).toEqual({ readable: true, count: 1, newest: `${stamp(STARTED + 5000)} ${errorLine}`.trimEnd() });
    }
  });

  it('caps the count and the length of errors', { timeout: TIMEOUT_MS }, async () => {
    const testHost = await host();
    testHost.log(`${stamp(STARTED + 5000)} FATAL ${'x'.repeat(2000)}\n`.repeat(200));
    const complaints = await testHost.complaints();
    expect(complaints?.count).toBe(50);
    expect(complaints?.newest?.length).toBeLessThan(400);
  });

  it('reports a missing log as unreadable, not as clean', { timeout: TIMEOUT_MS }, async () => {
    const testHost = await host();
    expect(await testHost.complaints()).toEqual({ readable: false, count: 0, newest: null });
    testHost.log('');
    expect(await testHost.complaints()).toEqual({ readable: true, count: 0, newest: null });
  });

  it('reports a log with a read error as unreadable, not as clean', { timeout: TIMEOUT_MS }, async () => {
    const testHost = await host();
    // This file can be opened, but the first read fails.
    symlinkSync('/proc/self/mem', join(testHost.home, 'kafka.log'));
    expect(await testHost.complaints()).toEqual({ readable: false, count: 0, newest: null });
  });

  it('counts ZooKeeper snapshots', { timeout: TIMEOUT_MS }, async () => {
    const testHost = await host();
    const data = join(testHost.home, 'zk_data');
    const counted = async (): Promise<unknown> => (await testHost.facts()).dirs[data];
    mkdirSync(data);
    expect(await counted()).not.toHaveProperty('counted');
    mkdirSync(join(data, 'version-2'));
    expect(await counted()).toMatchObject({ counted: 0 });
    for (const name of ['snapshot.0', 'snapshot.100000001', 'log.1', 'acceptedEpoch']) writeFileSync(join(data, 'version-2', name), '');
    expect(await counted()).toMatchObject({ counted: 2 });
  });
});
