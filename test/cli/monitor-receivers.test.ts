// The monitor's messages as real Mailpit and ntfy receive them. Each is sent by a process of its own, as in the monitor.
// @module-tag openssl
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runStep } from '../../src/features/monitor/live/steps.js';
import type { Receiver } from '../../src/features/monitor/model/settings.js';
import { ownProblem, sendResultSchema, type Message } from '../../src/features/monitor/model/state.js';
import { condaForgeAvailable, condaServer } from '../support/bed/conda-forge.js';
import { CA_EXTENSIONS, CertificateMaker } from '../support/fixtures/certificate-maker.js';
import { notificationsIn, startMailpit, startNtfy } from '../support/monitor/servers.js';
import { CLI_PATH, CliSandbox } from './cli-process.js';

const TITLE = '[fams-ops] CRITICAL shop: the cluster is healthy. Cause: 订单 (kafka.lag)';
const TEXT = '找不到价格 <b>"price"</b>';
const REMEDY = 'Run "fams-ops start".';
const PASSWORD = 'p@ss/w#rd';
const LOGIN = `kafka%40example.com:${encodeURIComponent(PASSWORD)}`;
const MAIL = { type: 'mail', to: 'ops@example.com' } as const;
const TLS = ['--smtp-tls-cert', 'server.crt', '--smtp-tls-key', 'server.key'];
const AUTH = ['--smtp-auth-file', 'users'];

function messageOf(texts: readonly string[]): Message {
  const problems = texts.map((message) =>
    ownProblem({ cluster: 'shop', severity: 'critical', check: 'kafka.lag', target: '订单', message, remedy: REMEDY }),
  );
  const notice = { event: 'alert', id: 'one', severity: 'critical', since: 0, resolvedAt: null, problems } as const;
  return { cluster: 'shop', machine: 'ops', headlines: { shop: 'the cluster is healthy.' }, remaining: [], notices: [notice] };
}

describe.skipIf(!condaForgeAvailable().ok)('real receivers', () => {
  let sandbox: CliSandbox;

  /** @returns `accepted`, or the reason */
  async function send(receiver: Omit<Receiver, 'urlEnv'>, env: NodeJS.ProcessEnv, texts = [TEXT]): Promise<string> {
    const { error } = await runStep(
      { kind: 'message', receiver: { ...receiver, urlEnv: 'URL' }, message: messageOf(texts) },
      sendResultSchema,
      { inventory: 'fams.yaml', deadlineMs: 120_000 },
      { node: process.execPath, script: CLI_PATH, env: { ...sandbox.env, ...env }, signal: new AbortController().signal },
    );
    return error?.message ?? 'accepted';
  }

  beforeAll(() => {
    sandbox = new CliSandbox();
    const maker = new CertificateMaker(sandbox.dir);
    maker.issue('ca', null, CA_EXTENSIONS);
    maker.issue('server', 'ca', 'subjectAltName=IP:127.0.0.1');
    sandbox.write('users', `kafka@example.com:${PASSWORD}\n`);
  });
  afterAll(() => sandbox.remove());

  it('a local relay gets Chinese as plain text, and can refuse a recipient', async () => {
    const { address, mails } = await startMailpit(sandbox, ...TLS, '--smtp-allowed-recipients', '^ops@');
    const env = { URL: `smtp://${address}` };
    expect(await send({ ...MAIL, to: 'gone@example.com' }, env)).toMatch(/rejected: 550/);
    expect(await send(MAIL, env)).toBe('accepted');
    const received = await mails();
    expect(received).toMatchObject([{ Subject: TITLE, To: [{ Address: MAIL.to }], HTML: '' }]);
    expect(received[0]?.Text).toContain(`${TEXT}\r\nRemedy: ${REMEDY}`);
  });

  it.each([
    ['smtp', '--smtp-require-starttls'],
    ['smtps', '--smtp-require-tls'],
  ])('%s:// needs the private CA, the name in the certificate and the password', async (scheme, flag) => {
    const { address, mails } = await startMailpit(sandbox, ...TLS, ...AUTH, flag);
    const url = `${scheme}://${LOGIN}@${address}`;
    const trust = { NODE_EXTRA_CA_CERTS: join(sandbox.dir, 'ca.crt') };
    expect(await send(MAIL, { URL: url })).toContain('unable to verify');
    expect(await send(MAIL, { ...trust, URL: url.replace('127.0.0.1', 'localhost') })).toContain('does not match');
    expect(await send(MAIL, { ...trust, URL: url.replace('rd@', 'revoked@') })).toMatch(/^(?!.*revoked).*535/);
    expect(await send(MAIL, { ...trust, URL: url })).toBe('accepted');
    expect(await mails()).toMatchObject([{ Subject: TITLE, From: { Address: 'kafka@example.com' } }]);
  });

  it('a server without TLS gets no password, although it would accept it', async () => {
    const { address, mails } = await startMailpit(sandbox, ...AUTH, '--smtp-auth-allow-insecure');
    expect(await send(MAIL, { URL: `smtp://${LOGIN}@${address}` })).toContain('a password is sent only over TLS');
    expect(await send(MAIL, { URL: `smtps://${LOGIN}@${address}` })).toContain('use smtp://');
    expect(await mails()).toEqual([]);
  });

  it('ntfy gets Chinese, and the remedy of a long message', async () => {
    const url = `${await startNtfy(sandbox)}/shop`;
    // JSON doubles the quotes, and ntfy limits the request as well as the message.
    const messages = [[TEXT], Array.from({ length: 30 }, () => TEXT.repeat(100)), Array.from({ length: 3 }, () => '"'.repeat(1000))];
    for (const texts of messages) expect(await send({ type: 'ntfy' }, { URL: url }, texts)).toBe('accepted');
    const received = notificationsIn(await (await fetch(`${url}/json?poll=1`)).text());
    expect(received.map(({ title, priority, message }) => [title, priority, message.includes(REMEDY)])).toEqual(
      messages.map(() => [TITLE, 5, true]),
    );
    expect(received[0]?.message).toContain(TEXT);
  });

  it('a private ntfy takes a password or a token', async () => {
    const env = { NTFY_AUTH_FILE: 'ntfy.db', NTFY_AUTH_DEFAULT_ACCESS: 'deny-all', NTFY_PASSWORD: PASSWORD };
    const url = `${await startNtfy(sandbox, env)}/shop`;
    const ntfy = await condaServer('ntfy');
    await sandbox.command([ntfy, 'user', 'add', '--role=admin', 'kafka@example.com'], env).ended;
    const { stdout, stderr } = await sandbox.command([ntfy, 'token', 'add', 'kafka@example.com'], env).ended;
    expect(await send({ type: 'ntfy' }, { URL: url })).toContain('HTTP 403');
    expect(await send({ type: 'ntfy' }, { URL: url.replace('//', `//${LOGIN}@`) })).toBe('accepted');
    expect(await send({ type: 'ntfy', secretEnv: 'TOKEN' }, { URL: url, TOKEN: /tk_\w+/.exec(stdout + stderr)?.[0] })).toBe('accepted');
  });
});
