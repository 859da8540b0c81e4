// Banners and prompts that a server sends during login, including unbounded ones.
import { createServer, type AddressInfo } from 'node:net';
import { once } from 'node:events';
import type { AuthContext, Prompt } from 'ssh2';
import { describe, expect, it } from 'vitest';
import { answering, sshHost } from '../support/bed/operator.js';
import { onCleanup, as, failure, login, start } from '../support/fakes/ssh-fixtures.js';
import { sendBanner } from '../support/fakes/ssh-server.js';

const CONTROL = /\p{Cc}/u;

describe('a server message', () => {
  it('is shown, without advice about keys, when the key is accepted but the login is denied', async () => {
    const server = await start({
      banner: 'Property of Example.\nGo away.',
      turnsAway: 'System is booting up.\r\n\u001b[2JSee pam_nologin(8).\n',
    });
    const error = await failure(as([server]), sshHost(server.port));
    expect(error).toMatchObject({ code: 'HOST_LOGIN_REFUSED', exitCode: 4 });
    expect(error.message).toMatch(/ accepted key ~\/\.ssh\/id_ed25519 but denied access to user fams/);
    expect(error.message).toMatch(/Server message: "Property of Example\. Go away\. System is booting up\. \[2JSee pam_nologin\(8\)\."$/);
    expect(error.todo.join('\n')).not.toMatch(/ssh-copy-id|authorized_keys/);
    expect(error.todo.join('\n')).toMatch(/chage -l fams/);
    expect(server.connections()).toBe(1);
  });

  it('is shown when authentication fails, truncated to its end if it is long', async () => {
    const server = await start({ methods: ['password'], banner: `${'house rules '.repeat(200)}\nAsk the desk.` });
    const error = await failure(as([server]), sshHost(server.port));
    expect(error.message).toMatch(/Server message: "\.\.\.\S.{500,600} Ask the desk\."$/);
    expect(error.message.length).toBeLessThan(1200);
  });

  it('is shown when the password has expired', async () => {
    const server = await start({
      onLogin: (attempt) => {
        if (attempt.method === 'password') attempt.requestChange('It is older than\u001b[2J 90 days.', () => undefined);
        else attempt.reject(['password']);
      },
    });
    const user = as([server]);
    const error = await failure({ ...user, env: { ...user.env, PW: 'old' } }, sshHost(server.port, { passwordEnv: 'PW' }));
    expect(error.message).toMatch(/\(the password has expired and must be changed\).* Server message: "It is older than \[2J 90 days\."$/);
  });

  it('does not prevent a login', async () => {
    const server = await start({ banner: 'Welcome' });
    await login(as([server]), sshHost(server.port));
  });

  it('reports that a second factor is required after an accepted key', async () => {
    const server = await start({ secondFactor: 'password', password: 'right' });
    const user = as([server]);
    const error = await failure(user, sshHost(server.port));
    expect(error.message).toMatch(/accepted key ~\/\.ssh\/id_ed25519 but also requires password/);
    expect(error.todo.join('\n')).toMatch(/ssh\.passwordEnv/);
    expect(error.todo.join('\n')).not.toMatch(/ssh-copy-id/);
    await login({ ...user, env: { ...user.env, PW: 'right' } }, sshHost(server.port, { passwordEnv: 'PW' }));
  });
});

describe('keyboard-interactive prompts', () => {
  const promptingServer = (rounds: readonly (readonly Prompt[])[], answers: string[]) => (attempt: AuthContext) => {
    if (attempt.method !== 'keyboard-interactive') {
      attempt.reject(['keyboard-interactive']);
      return;
    }
    const round = (i: number): void => {
      const prompts = rounds[i];
      if (prompts === undefined) attempt.accept();
      else
        attempt.prompt([...prompts], 'Sign in', 'Two\u0007 steps', (given) => {
          answers.push(...given);
          round(i + 1);
        });
    };
    round(0);
  };

  it('get the password once, and are otherwise shown to the user without control characters', async () => {
    const answers: string[] = [];
    const rounds = [
      [{ prompt: 'Password: ', echo: false }],
      [{ prompt: `\u001b]52;c;aGk=\u0007Code ${'x'.repeat(5000)}`, echo: true }],
      [],
    ];
    const server = await start({ onLogin: promptingServer(rounds, answers) });
    const user = as([server]);
    const prompter = answering('123456');
    await login({ ...user, env: { ...user.env, PW: 'right' } }, sshHost(server.port, { passwordEnv: 'PW' }), { questions: prompter });
    expect(answers).toEqual(['right', '123456']);
    expect(prompter.asked).toHaveLength(1);
    expect(prompter.asked[0]).toMatch(/^fams@127\.0\.0\.1:\d+ asks: .*Code x+$/);
    expect(prompter.asked[0]).not.toMatch(CONTROL);
    expect(prompter.asked[0]?.length).toBeLessThan(300);
  });

  it('never get the password as a new password, and are reported in a non-interactive run', async () => {
    const answers: string[] = [];
    const rounds = [[{ prompt: 'Password: ', echo: false }], [{ prompt: 'New password: ', echo: false }]];
    const server = await start({ onLogin: promptingServer(rounds, answers) });
    const user = as([server]);
    const error = await failure({ ...user, env: { ...user.env, PW: 'right' } }, sshHost(server.port, { passwordEnv: 'PW' }));
    expect(error.message).toMatch(/the server prompted for "New password:", but fams-ops is not running interactively/);
    expect(error.message).toMatch(/Server message: ".*Two steps/);
    expect(error.message).not.toMatch(CONTROL);
    expect(answers).toEqual(['right']);
  });

  it.each([
    ['rounds', Array.from({ length: 50 }, () => [{ prompt: 'Again: ', echo: true }])],
    ['prompts', [Array.from({ length: 2000 }, () => ({ prompt: 'P: ', echo: true }))]],
  ])('are limited (%s)', async (_what, rounds) => {
    const server = await start({ onLogin: promptingServer(rounds, []) });
    const user = as([server]);
    const error = await failure(user, sshHost(server.port), { questions: answering('x') });
    expect(error).toMatchObject({
      code: 'HOST_LOGIN_REFUSED',
      message: expect.stringMatching(/too many keyboard-interactive prompts/) as string,
    });
  });
});

describe('a server that sends endless text', () => {
  it('is disconnected after its identification string', async () => {
    let sent = 0;
    const server = await start({
      onLogin: (attempt, connection) => {
        const timer = setInterval(() => {
          for (let i = 0; i < 50; i++) sendBanner(attempt, `\u001b[31m${'spam '.repeat(1000)}`);
          sent += 50;
        }, 1);
        connection.on('close', () => clearInterval(timer));
        onCleanup(() => clearInterval(timer));
      },
    });
    const error = await failure(as([server]), sshHost(server.port));
    expect(error.message).toMatch(/the server sent too much banner text/);
    expect(error.message).not.toMatch(CONTROL);
    expect(error.message.length).toBeLessThan(1500);
    expect(sent).toBeLessThan(5000);
  });

  it.each([
    ['lines', 'welcome\r\n'.repeat(1000)],
    ['one line', 'welcome '.repeat(1000)],
  ])('is disconnected before its identification string (%s)', async (_what, text) => {
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      const writeEndlessly = (): void => {
        if (socket.writable) socket.write(text, () => setImmediate(writeEndlessly));
      };
      writeEndlessly();
      onCleanup(() => socket.destroy());
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    onCleanup(() => server.close());
    const error = await failure(as(), sshHost((server.address() as AddressInfo).port));
    expect(error).toMatchObject({
      code: 'HOST_UNREACHABLE',
      message: expect.stringMatching(/but not as an SSH server: "welcome/) as string,
    });
  });
});
