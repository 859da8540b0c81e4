// Each kind of connection failure has its own error message.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer, Socket, type AddressInfo } from 'node:net';
import { describe, expect, it, vi } from 'vitest';
import { connectHosts } from '../../src/hosts/open-sessions.js';
import type { Host } from '../../src/model/cluster.js';
import { localHost, nonInteractive, sshHost } from '../support/bed/operator.js';
import { onCleanup, as, failure, login, start } from '../support/fakes/ssh-fixtures.js';

/** Starts a TCP server with this connection handler and returns its port. */
async function listener(onConnection: (socket: Socket) => void): Promise<number> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on('error', () => undefined));
    onConnection(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onCleanup(() => {
    sockets.forEach((socket) => socket.destroy());
    server.close();
  });
  return (server.address() as AddressInfo).port;
}

describe('connecting', () => {
  it('distinguishes a closed port, an unresolvable name and an unroutable address', async () => {
    const server = await start();
    await server.stop();
    expect(await failure(as(), sshHost(server.port))).toMatchObject({
      code: 'HOST_UNREACHABLE',
      message: expect.stringMatching(/connection refused; nothing is listening on 127\.0\.0\.1 port/) as string,
    });
    // The resolver rejects an empty label without sending a query.
    const unknown = await failure(as(), sshHost(22, { host: 'no-such-host..invalid' }));
    expect(unknown).toMatchObject({
      code: 'HOST_UNREACHABLE',
      message: expect.stringMatching(/could not resolve hostname no-such-host\.\.invalid/) as string,
    });
    vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket) {
      return this.destroy(Object.assign(new Error('connect ENETUNREACH'), { code: 'ENETUNREACH' }));
    });
    expect(await failure(as(), sshHost(server.port))).toMatchObject({
      code: 'HOST_UNREACHABLE',
      message: expect.stringMatching(/no route/) as string,
    });
  });

  it('distinguishes a silent server from a non-SSH service', async () => {
    const silentPort = await listener(() => undefined);
    const timing = { loginMs: 2000 };
    const silence = await failure(as(), sshHost(silentPort), { timing });
    expect(silence).toMatchObject({ code: 'HOST_UNREACHABLE', message: expect.stringMatching(/no SSH banner within 2 s/) as string });
    const web = await listener((socket) => socket.once('data', () => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n')));
    expect((await failure(as(), sshHost(web))).message).toMatch(/not as an SSH server: "HTTP\/1\.1 400 Bad Request"/);
    const other = await listener((socket) => socket.write('220 mail ESMTP\r\n'));
    expect((await failure(as(), sshHost(other), { timing })).message).toMatch(/not as an SSH server: "220 mail ESMTP"/);
  });

  it('reports a connect timeout', async () => {
    // The kernel drops new connections to a stopped process whose backlog is full.
    const script =
      'const s = require("net").createServer(); s.listen({ port: 0, host: "127.0.0.1", backlog: 1 }, () => console.log(s.address().port))';
    const stopped = spawn(process.execPath, ['-e', script], { stdio: ['ignore', 'pipe', 'inherit'] });
    onCleanup(() => stopped.kill('SIGKILL'));
    const [line] = (await once(stopped.stdout, 'data')) as [Buffer];
    stopped.kill('SIGSTOP');
    const port = Number(line.toString());
    const fillers = Array.from({ length: 4 }, () => connect(port, '127.0.0.1').on('error', () => undefined));
    onCleanup(() => fillers.forEach((socket) => socket.destroy()));
    await once(fillers[0] ?? stopped, 'connect');
    const error = await failure(as(), sshHost(port), { timing: { connectMs: 400 } });
    expect(error).toMatchObject({
      code: 'HOST_UNREACHABLE',
      message: expect.stringMatching(/the connection to 127\.0\.0\.1 port \d+ timed out after 0\.4 s/) as string,
    });
  });

  it('reports handshake and authentication timeouts', async () => {
    const half = await listener((socket) => socket.write('SSH-2.0-half\r\n'));
    expect((await failure(as(), sshHost(half), { timing: { loginMs: 2000 } })).message).toMatch(
      /did not complete the SSH handshake within 2 s/,
    );
    const server = await start({ hangsAtLogin: true });
    const stuck = await failure(as([server]), sshHost(server.port), { timing: { loginMs: 5000 } });
    expect(stuck).toMatchObject({
      code: 'HOST_UNREACHABLE',
      message: expect.stringMatching(/did not complete authentication within 5 s/) as string,
    });
    expect(stuck.todo.join()).toMatch(/UseDNS/);
  });

  it('makes up to three attempts when the connection is closed before the handshake', async () => {
    const server = await start({ cutFirst: 2 });
    await login(as([server]), sshHost(server.port));
    expect(server.connections()).toBe(3);
    const worse = await start({ cutFirst: 5 });
    expect(await failure(as([worse]), sshHost(worse.port))).toMatchObject({ code: 'HOST_UNREACHABLE' });
    expect(worse.connections()).toBe(3);
  });

  it('does not retry after an authentication or host key failure', async () => {
    const server = await start({ methods: ['password'], password: 'right' });
    await failure(as([server]), sshHost(server.port));
    expect(server.connections()).toBe(1);
    await failure(as([]), sshHost(server.port));
    expect(server.connections()).toBe(2);
  });

  it('stops when aborted', async () => {
    const silentPort = await listener(() => undefined);
    const abort = new AbortController();
    setTimeout(() => abort.abort(), 100);
    expect(await failure(as(), sshHost(silentPort), { signal: abort.signal })).toMatchObject({ code: 'INTERRUPTED' });
    expect(await failure(as(), sshHost(silentPort), { signal: AbortSignal.abort() })).toMatchObject({ code: 'INTERRUPTED' });
  });

  it('returns an independent result for each host', async () => {
    const server = await start();
    const closed = await start();
    await closed.stop();
    const user = as([server]);
    const named = (name: string, host: Host): Host => ({ ...host, name });
    const hosts = [
      named('a', sshHost(server.port)),
      named('b', sshHost(closed.port)),
      named('c', localHost),
      named('d', sshHost(server.port)),
    ];
    const all = await connectHosts(hosts, {
      questions: nonInteractive,
      acceptNewHostKeys: false,
      signal: new AbortController().signal,
      env: user.env,
      parallel: 2,
    });
    expect([...all].map(([name, found]) => [name, found.ok])).toEqual([
      ['a', true],
      ['b', false],
      ['c', true],
      ['d', true],
    ]);
    for (const [name, found] of all) {
      if (!found.ok) continue;
      expect(found.session.label).toBe(name === 'c' ? 'local' : `fams@127.0.0.1:${server.port}`);
      found.session.close();
    }
  });
});
