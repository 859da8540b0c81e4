// The dashboard server, tested over real HTTP on the local machine.
import { once } from 'node:events';
import { get, request, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { afterEach, describe, expect, it } from 'vitest';
import { HotListHistory } from '../../../../src/features/streaming/flows/hot/trend.js';
import { EMPTY_DASHBOARD_OVERVIEW, type DashboardOverview } from '../../../../src/flows/web/overview.js';
import type { DashboardEvents, DashboardState, DashboardEventMessage } from '../../../../src/views/web/events.js';
import { openDashboard, type RunningDashboard } from '../../../../src/views/web/dashboard.js';
import { waitUntil } from '../../../support/runner/wait-until.js';
import { report } from '../verify-outcomes.js';
import { BEGIN, listAt } from './hot-lists.js';
import { groupNamed, groupsOverview, healthOverview } from './overviews.js';

const ABOUT = { cluster: 'fams', verdictStaleMs: 90_000 };
const PATHS = { inventory: null, home: null };
const loopback = (port = 0) => ({ host: '127.0.0.1', port, usagePrefix: '--web' });
const history = new HotListHistory();
const hotAt = (second: number, pages: Readonly<Record<string, number>>): DashboardOverview => ({
  ...EMPTY_DASHBOARD_OVERVIEW,
  hot: { seen: history.add(listAt(second, pages)), at: BEGIN, failure: null },
});
const LIMITS = { viewers: 2, backlogBytes: 64 << 10, heartbeatMs: 50 };

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of cleanups.splice(0).reverse()) await end();
});

async function open(port = 0): Promise<RunningDashboard> {
  const dashboard = await openDashboard(ABOUT, loopback(port), PATHS, LIMITS);
  cleanups.push(() => dashboard.close());
  return dashboard;
}

interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

async function send(url: string, method = 'GET', headers: Readonly<Record<string, string>> = {}): Promise<HttpResponse> {
  const outgoing = request(url, { method, headers }).end();
  const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
  let body = '';
  for await (const text of response.setEncoding('utf8')) body += String(text);
  return { status: response.statusCode ?? 0, headers: response.headers, body };
}

/** A client that collects server-sent events. */
class Viewer {
  readonly received: { readonly event: string; readonly message: DashboardEventMessage<keyof DashboardEvents> }[] = [];
  readonly response: IncomingMessage;
  closed = false;

  private constructor(response: IncomingMessage) {
    this.response = response;
    let rest = '';
    response.setEncoding('utf8').on('data', (text: string) => {
      const blocks = (rest + text).split('\n\n');
      rest = blocks.pop() ?? '';
      for (const block of blocks) {
        const [, event, data] = /event: (.*)\ndata: (.*)$/.exec(block) ?? [];
        if (event !== undefined && data !== undefined)
          this.received.push({ event, message: JSON.parse(data) as DashboardEventMessage<keyof DashboardEvents> });
      }
    });
    response.once('close', () => (this.closed = true)).on('error', () => undefined);
    cleanups.push(() => response.destroy());
  }

  static async of({ url }: RunningDashboard): Promise<Viewer> {
    const [response] = (await once(get(`${url}events`), 'response')) as [IncomingMessage];
    expect(response.statusCode).toBe(200);
    return new Viewer(response);
  }

  async next<E extends keyof DashboardEvents>(event: E): Promise<DashboardEvents[E]> {
    await waitUntil(event, 5000, () => Promise.resolve(this.received.some((one) => one.event === event) || JSON.stringify(this.received)));
    const at = this.received.findIndex((one) => one.event === event);
    return this.received.splice(at, 1)[0]?.message.of as DashboardEvents[E];
  }
}

describe("the dashboard's files", () => {
  it('are served with a strict content security policy and no caching', async () => {
    const { url } = await open();
    for (const path of ['', 'page.js', 'page.css', 'icon.svg', 'nothing', 'events']) {
      const { headers } = await send(url + path, 'HEAD');
      const policy = String(headers['content-security-policy']);
      expect(policy.split('; ').toSorted()).toEqual([
        "base-uri 'none'",
        "connect-src 'self'",
        "default-src 'none'",
        "form-action 'none'",
        "frame-ancestors 'none'",
        "img-src 'self'",
        "require-trusted-types-for 'script'",
        "script-src 'self'",
        "style-src 'self'",
        "trusted-types 'none'",
      ]);
      expect(headers).toMatchObject({
        'x-content-type-options': 'nosniff',
        'referrer-policy': 'no-referrer',
        'cache-control': 'no-store',
        'cross-origin-resource-policy': 'same-origin',
      });
      expect(headers).not.toHaveProperty('access-control-allow-origin');
    }
  });

  it('include everything that the HTML references and the scripts import', async () => {
    const { url } = await open();
    const { body, headers } = await send(url);
    expect(headers['content-type']).toBe('text/html; charset=utf-8');
    expect(body).toContain('<title>fams-ops</title>');
    // No inline scripts or styles, and nothing from another origin.
    expect(body).not.toMatch(/<script(?! (?:type="module"|defer) src="\/)|<style| style=| on\w+=|https?:/);
    const todo = [...body.matchAll(/(?:src|href)="\/([^"]*)"/g)].map(([, path = '']) => path);
    const types = { js: 'text/javascript', css: 'text/css', svg: 'image/svg+xml' };
    for (const path of todo) {
      const file = await send(url + path);
      expect([path, file.status]).toEqual([path, 200]);
      expect(file.headers['content-type']).toContain(types[path.split('.').at(-1) as keyof typeof types]);
      expect(file.body).not.toMatch(/innerHTML|insertAdjacentHTML|document\.write|eval\(/);
      for (const [, next = ''] of file.body.matchAll(/^import .* from '\.\/(.*)';$/gm)) if (!todo.includes(next)) todo.push(next);
    }
    expect(todo.length).toBeGreaterThan(10);
  });

  it.each(['nothing', '../package.json', '%2e%2e/package.json', 'page.html', 'tsconfig.json', 'constructor'])(
    'do not include %s',
    async (path) => {
      const { url } = await open();
      expect((await send(url, 'GET', {})).status).toBe(200);
      const socket = connect(Number(new URL(url).port), '127.0.0.1');
      socket.end(`GET /${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`);
      const [head] = (await once(socket, 'data')) as [Buffer];
      expect(head.toString()).toMatch(/^HTTP\/1\.1 404 /);
    },
  );
});

describe('a request', () => {
  it('must use GET or HEAD', async () => {
    const { url } = await open();
    for (const method of ['POST', 'PUT', 'DELETE', 'OPTIONS', 'PATCH'])
      expect(await send(url, method)).toMatchObject({ status: 405, headers: { allow: 'GET, HEAD' } });
    expect(await send(url, 'HEAD')).toMatchObject({ status: 200, body: '' });
    expect(await send(`${url}events`, 'HEAD')).toMatchObject({ status: 200, body: '' });
  });

  it('with an unknown Host header is rejected, including for the event stream', async () => {
    const dashboard = await open();
    dashboard.publish(hotAt(0, { secret: 1 }));
    for (const path of ['', 'page.js', 'events', 'details?section=topics&name=a']) {
      const { status, body } = await send(dashboard.url + path, 'GET', { host: 'rebound.example' });
      expect([status, body.includes('secret')]).toEqual([421, false]);
    }
    expect((await send(dashboard.url, 'GET', { host: 'localhost:1234' })).status).toBe(200);
  });
});

describe('the event stream', () => {
  it('starts with the full state, then sends only changes', async () => {
    const dashboard = await open();
    const early = await Viewer.of(dashboard);
    expect(await early.next('hello')).toEqual({ about: { cluster: 'fams', stateStaleMs: 90_000 } });
    const first = hotAt(100, { a: 10, b: 5 });
    dashboard.publish(first);
    expect(await early.next('change')).toMatchObject({ hot: { seen: { rows: { a: { rank: 1, total: 10 }, b: { rank: 2, total: 5 } } } } });
    // Publishing the same state again sends no event.
    dashboard.publish({ ...first });
    const look = { seen: healthOverview([report('warn', 'host.disk', 'n1', 'is full')]), at: BEGIN, failure: null };
    dashboard.publish({ ...first, look });
    const change = await early.next('change');
    expect(Object.keys(change)).toEqual(['state', 'hosts']);
    dashboard.publish({ ...first, look: { ...look, failure: 'no route' } });
    expect(await early.next('change')).toEqual({ state: { failure: 'no route' }, hosts: { failure: 'no route' } });
    dashboard.publish({ ...first, look });
    expect(await early.next('change')).toEqual({ state: { failure: null }, hosts: { failure: null } });

    const late: DashboardState = await (await Viewer.of(dashboard)).next('hello');
    expect(late).toMatchObject({ state: { seen: { status: 'warn' } }, hot: { seen: { rows: { a: {} } } } });
  });

  it('resolves waitForViewer once a viewer connects', async () => {
    const dashboard = await open();
    const ended = new AbortController();
    let seen = 0;
    const waiting = dashboard.waitForViewer(new AbortController().signal).then(() => seen++);
    const aborted = dashboard.waitForViewer(ended.signal);
    ended.abort();
    await aborted;
    expect(seen).toBe(0);
    await Viewer.of(dashboard);
    await waiting;
    await dashboard.waitForViewer(new AbortController().signal);
  });

  it('sends heartbeats with the server time', async () => {
    const viewer = await Viewer.of(await open());
    await viewer.next('beat');
    await viewer.next('beat');
    expect(Math.abs((viewer.received[0]?.message.now ?? 0) - Date.now())).toBeLessThan(60_000);
  });

  it('refuses viewers beyond the limit', async () => {
    const dashboard = await open();
    const [first] = [await Viewer.of(dashboard), await Viewer.of(dashboard)];
    const refused = await send(`${dashboard.url}events`);
    expect(refused).toMatchObject({ status: 503, headers: { 'retry-after': '10' } });
    expect((await send(dashboard.url)).status).toBe(200);
    first.response.destroy();
    await waitUntil('room', 5000, async () => (await send(`${dashboard.url}events`, 'HEAD')).status === 200 || 'refused');
  });

  it('delivers a state larger than the backlog limit, both as a change and as the first event', async () => {
    const dashboard = await open();
    const early = await Viewer.of(dashboard);
    const group = groupNamed('group');
    const seen = Array.from({ length: 12_000 }, (_, i) => ({ ...group, name: `group-${i}` }));
    dashboard.publish({ ...hotAt(0, {}), groups: { seen: groupsOverview(...seen), at: BEGIN, failure: null } });
    expect(JSON.stringify(await early.next('change')).length).toBeGreaterThan(1 << 20);
    const { groups } = await (await Viewer.of(dashboard)).next('hello');
    expect(Object.keys(groups?.seen?.rows ?? {})).toHaveLength(seen.length);
  });

  it('disconnects a slow viewer without delaying the others', async () => {
    const dashboard = await open();
    const reader = await Viewer.of(dashboard);
    const slowViewer = connect(Number(new URL(dashboard.url).port), '127.0.0.1').pause();
    cleanups.push(() => slowViewer.destroy());
    slowViewer.write('GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n');
    const hasCapacity = async (): Promise<boolean> => (await send(`${dashboard.url}events`, 'HEAD')).status === 200;
    await waitUntil('the slow viewer to connect', 5000, async () => !(await hasCapacity()) || 'not yet');
    // Each list has different pages, so every patch is large.
    const wide = (list: number) => Object.fromEntries(Array.from({ length: 50 }, (_, i) => [`${list}.${i}`.padEnd(190, '长'), 50 - i]));
    const lists = (): number => reader.received.filter(({ event }) => event === 'change').length;
    // The kernel buffers several megabytes before a backlog builds up in the server.
    for (let sent = 1; !(await hasCapacity()); sent++) {
      expect(sent).toBeLessThan(2000);
      dashboard.publish(hotAt(200 + 2 * sent, wide(sent)));
      while (lists() < sent) await setImmediate();
    }
    expect(reader.closed).toBe(false);
  });

  it('ends when the dashboard closes, which frees the port immediately', async () => {
    const dashboard = await openDashboard(ABOUT, loopback(), PATHS, LIMITS);
    const viewer = await Viewer.of(dashboard);
    await dashboard.close();
    await waitUntil('the stream to end', 5000, () => Promise.resolve(viewer.closed || 'open'));
    expect((await open(Number(new URL(dashboard.url).port))).url).toBe(dashboard.url);
  });
});

describe('listening fails', () => {
  it('on a port that is in use', async () => {
    const { url } = await open();
    const port = Number(new URL(url).port);
    await expect(open(port)).rejects.toMatchObject({
      code: 'LISTEN_FAILED',
      exitCode: 1,
      message: `Port ${port} on 127.0.0.1 is already in use.`,
    });
  });

  it('on an address of another machine', async () => {
    await expect(openDashboard(ABOUT, { ...loopback(), host: '192.0.2.1' }, PATHS)).rejects.toMatchObject({ code: 'USAGE', exitCode: 2 });
  });
});

it('warns when listening on an address that others can reach', async () => {
  const dashboard = await openDashboard(ABOUT, { ...loopback(), host: '0.0.0.0' }, PATHS, LIMITS);
  cleanups.push(() => dashboard.close());
  expect(dashboard.warning).toContain('Anyone who can connect can view it');
  expect(dashboard.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/);
  expect((await open()).warning).toBeNull();
});
