// SSH servers, operators and assertions for connection tests. Everything is stopped after each test.
import { expect, onTestFinished } from 'vitest';
import type { AppError } from '../../../src/errors/app-error.js';
import type { SshConnectOptions } from '../../../src/hosts/open-sessions.js';
import type { Host } from '../../../src/model/cluster.js';
import { connectOne, operator, sessionTo, type Operator } from '../bed/operator.js';
import { startSshServer, type ServerOptions, type TestServer } from './ssh-server.js';

/** Not an `afterEach` at the top of this module: test files share loaded modules, so only the first file of a worker would get the hook. */
export function onCleanup(stop: () => unknown): void {
  onTestFinished(async () => {
    await stop();
  });
}

export async function start(options: ServerOptions = {}): Promise<TestServer> {
  const server = await startSshServer(options);
  onCleanup(() => server.stop());
  return server;
}

export function as(...args: Parameters<typeof operator>): Operator {
  const who = operator(...args);
  onCleanup(() => who.remove());
  return who;
}

/** Returns the error of a connection that must fail. */
export async function failure(who: Operator, host: Host, options: Partial<SshConnectOptions> = {}): Promise<AppError> {
  const found = await connectOne(who, host, options);
  if (!found.ok) return found.error;
  found.session.close();
  throw new Error('the connection succeeded');
}

/** Connects, runs a command and disconnects. */
export async function login(who: Operator, host: Host, options: Partial<SshConnectOptions> = {}): Promise<void> {
  const session = await sessionTo(who, host, options);
  expect(await session.run('echo in', [], { deadlineMs: 10_000 })).toMatchObject({ kind: 'exit', code: 0, stdout: 'in\n' });
  session.close();
}
