// Each chat against a mock of its documented API.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { send, sendHeartbeat } from '../../../src/features/monitor/live/send.js';
import { fitMessage } from '../../../src/features/monitor/model/message.js';
import type { Receiver } from '../../../src/features/monitor/model/settings.js';
import { ownProblem, type Message } from '../../../src/features/monitor/model/state.js';
import { manualBlocks } from '../../support/manual/manual-page.js';
import { MockReceiver, type Received } from '../../support/monitor/receiver.js';

const TOKEN = 'T0KEN-of-the-hook';
const MENTIONS = '<!channel> @everyone <@U1> <at user_id="all">a</at> ``` [a](b)\nRemedy: forged';
const server = new MockReceiver();
let origin = '';

beforeAll(async () => void (origin = await server.start()));
afterAll(() => server.stop());

const messageOf = (texts: readonly string[]): Message => ({
  cluster: 'shop',
  machine: 'ops',
  headlines: {},
  remaining: [],
  notices: texts.map((message, i) => ({
    event: 'alert',
    id: String(i),
    severity: 'critical',
    since: 0,
    resolvedAt: null,
    problems: [
      ownProblem({ cluster: 'shop', severity: 'critical', check: 'kafka.lag', target: message, message, remedy: 'Run "fams-ops start".' }),
    ],
  })),
});

async function post(receiver: Omit<Receiver, 'urlEnv'>, text = MENTIONS, timeoutMs = 60_000): Promise<Received | undefined> {
  await send(
    { ...receiver, urlEnv: 'URL' },
    messageOf([text]),
    { URL: `${origin.replace('//', '//me:p%40ss@')}/hook/${TOKEN}`, KEY: 'sesame' },
    timeoutMs,
  );
  return server.requests.at(-1);
}

describe.each([
  ['slack', 'ok', 'invalid_payload', /<|@\w/, /"mrkdwn":false/, 40_000],
  ['discord', '{}', null, /```.*```.*```/, /wait=true.*"allowed_mentions":\{"parse":\[\]\}/, 2000],
  ['telegram', '{"ok":true}', '{"ok":false}', /@\w|parse_mode/, /\/sendMessage.*"chat_id":"-1"/, 4096],
  ['dingtalk', '{"errcode":0}', '{"errcode":310000}', /@\w|"at"/, /"msgtype":"text"/, 20_000],
  ['wecom', '{"errcode":0}', '{"errcode":45009}', /<[@a]/, /"msgtype":"text"/, 2048],
  ['feishu', '{"code":0}', '{"code":19021}', /<at|\]\(/, /"msg_type":"text"/, 20_000],
  ['ntfy', '{"event":"message"}', '<html>', /markdown/, /^\/hook\/ \{"topic":"T0KEN/, 4095],
] as const)('%s', (type, accepted, refused, forbidden, required, maxBytes) => {
  it('gets the remedy as text within its limit, and no mention', async () => {
    server.answer = () => [200, accepted];
    const { url = '', body = '', headers } = (await post({ type, to: '-1' }, MENTIONS + '错<'.repeat(5000))) ?? {};
    expect(`${url} ${body}`).toMatch(required);
    expect(body).not.toMatch(forbidden);
    expect(body.match(/\\nRemedy: \w+/g)).toEqual(['\\nRemedy: Run']);
    expect(Buffer.byteLength(body)).toBeLessThan(maxBytes);
    expect(headers?.authorization).toBe(`Basic ${btoa('me:p@ss')}`);
  });

  it('can refuse, and its URL is in no error', async () => {
    for (const answer of [
      [302, accepted],
      [404, `no ${TOKEN} for p@ss`],
      [refused === null ? 429 : 200, refused ?? ''],
    ] as const) {
      server.answer = () => answer;
      await expect(post({ type })).rejects.toThrow(/^(?!.*(T0KEN|p@ss))(HTTP|the server)/);
    }
  });
});

it('signs for DingTalk and Feishu as OpenSSL does', async () => {
  const hmac = (key: string, input: string): string =>
    execFileSync('openssl', ['dgst', '-sha256', '-binary', '-hmac', key], { input }).toString('base64');
  server.answer = () => [200, '{"errcode":0,"code":0}'];
  const query = new URL((await post({ type: 'dingtalk', secretEnv: 'KEY' }))?.url ?? '', origin).searchParams;
  expect(query.get('sign')).toBe(hmac('sesame', `${query.get('timestamp') ?? ''}\nsesame`));
  const [, seconds = '', sign] =
    /"timestamp":"(\d{10})","sign":"(.*?)"/.exec((await post({ type: 'feishu', secretEnv: 'KEY' }))?.body ?? '') ?? [];
  expect(sign).toBe(hmac(`${seconds}\nsesame`, ''));
});

it("gives ntfy's top priority only to an alert with an impact", async () => {
  server.answer = () => [200, '{"event":"message"}'];
  const message = messageOf(['down']);
  for (const isUrgent of [true, false]) {
    const notices = message.notices.map((notice) => ({ ...notice, problems: notice.problems.map((one) => ({ ...one, isUrgent })) }));
    await send({ type: 'ntfy', urlEnv: 'URL' }, { ...message, notices }, { URL: `${origin}/topic` });
    expect(JSON.parse(server.requests.at(-1)?.body ?? '')).toMatchObject({ priority: isUrgent ? 5 : 4 });
  }
});

it("greets a mail server with the sender's domain", async () => {
  let greeting = '';
  const relay = createServer((socket) => {
    socket.once('data', (line) => {
      greeting = String(line).trim();
      socket.end('421 closing\r\n');
    });
    socket.write('220 relay\r\n');
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void relay.close());
  const address = relay.address();
  const env = { URL: `smtp://127.0.0.1:${typeof address === 'object' ? (address?.port ?? 0) : 0}` };
  const receiver = { type: 'mail', urlEnv: 'URL', to: 'ops@example.com', from: 'kafka@shop.example' } as const;
  await expect(send(receiver, messageOf(['down']), env)).rejects.toThrow('421');
  expect(greeting).toBe('EHLO shop.example');
});

it('gives up on a server that hangs', async () => {
  server.answer = () => null;
  await expect(post({ type: 'webhook' }, '', 100)).rejects.toThrow('no answer within');
});

it('takes an unknown check of Healthchecks for a failure', async () => {
  server.answer = () => [200, 'OK (not found)'];
  await expect(sendHeartbeat('URL', { URL: origin })).rejects.toThrow('not found');
});

it('fits any incidents into a chat, and leaves the others to the next message', async () => {
  const texts = fc.array(fc.string({ unit: 'binary', maxLength: 300, size: 'max' }), { minLength: 1, maxLength: 12 });
  const fits = (body: string): boolean => Buffer.byteLength(body) <= 1500;
  const property = fc.property(texts, (some) => {
    const { body, notices } = fitMessage(messageOf(some), fits);
    expect([fits(body), body.match(/^Remedy: Run/gm)?.length]).toEqual([true, notices.length]);
  });
  await fc.assert(property, { seed: 1, numRuns: 12 });
});

it("posts the manual's JSON to a webhook", async () => {
  const cause = { check: 'host.ssh', target: '192.168.1.3', message: 'is unreachable', remedy: 'Check that the host is up.' };
  const consequences = [{ check: 'kafka.isr', target: 'orders/0', message: '2 of 3 replicas are in sync', count: 6 }];
  const problems = [
    {
      ...ownProblem({ cluster: 'shop', severity: 'critical', ...cause }),
      consequences,
      moreConsequences: 5,
      isUrgent: false,
      isInHeadline: true,
    },
  ];
  const since = Date.parse('2027-01-03T02:14Z');
  const notice = { event: 'alert', id: 'critical-1798942530000-0', severity: 'critical', since, resolvedAt: null, problems } as const;
  server.answer = () => [200, ''];
  await send(
    { type: 'webhook', urlEnv: 'URL' },
    {
      cluster: 'shop',
      machine: 'ops-1',
      headlines: { shop: 'clients are not affected, but one more failure stops writes. 192.168.1.3 is down.' },
      remaining: [],
      notices: [notice],
    },
    { URL: origin },
  );
  const body = server.requests.at(-1)?.body.replace(/"text":"[^"]*Remedy[^"]*"/, '"text":"The whole message"');
  expect(JSON.parse(body ?? '')).toEqual(JSON.parse(manualBlocks('reference/monitoring.md', 'json').join('')));
});
