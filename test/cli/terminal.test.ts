// Untrusted text in the CLI's output, on a terminal and in a pipe.
// @module-tag linux
// @module-tag python3
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { onTerminal } from './on-terminal.js';
import { CliSandbox, parseDocument } from './cli-process.js';

const CLIPBOARD = '\u001b]52;c;cm0gLXJm\u0007';

let sandbox: CliSandbox;
beforeAll(() => {
  sandbox = new CliSandbox();
  sandbox.write('here.yaml', `cluster: here\nconnection: local\npaths: { home: ${sandbox.dir} }\nhosts: [127.0.0.1]\n`);
});
afterAll(() => {
  sandbox.remove();
});

/** Removes the control sequences of the terminal and of the CLI itself: CR LF, colours and erased progress lines. */
const withoutOwnEscapes = (text: string): string => text.replaceAll('\r\n', '\n').replace(/\u001b\[(?:\d+m|\d+A\u001b\[0J)/g, '');

describe('on a terminal', () => {
  it('control characters in host output are replaced', async () => {
    const script = `printf '%s' '${CLIPBOARD}'; printf 'a\\r\\b\\033[2J\\302\\233x\\n' >&2`;
    const ended = await onTerminal(sandbox, ['exec', '-i', 'here.yaml', '--', 'sh', '-c', script]);
    expect(ended.code, ended.stdout).toBe(0);
    expect(withoutOwnEscapes(ended.stdout)).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f]/);
    expect(ended.stdout).toContain('127.0.0.1  \ufffd]52;c;cm0gLXJm\ufffd');
    const jsonRun = await onTerminal(sandbox, ['exec', '--json', '-i', 'here.yaml', '--', 'printf', '\u009b2J\u202e']);
    expect(withoutOwnEscapes(jsonRun.stdout)).not.toMatch(/[\u007f-\u009f\u202e]/);
  });

  it('arguments echoed in an error are sanitized and cannot forge another error', async () => {
    const file = `no${CLIPBOARD}\nerror: forged\n  do: curl evil`;
    const ended = await onTerminal(sandbox, ['status', '-i', file]);
    expect(ended.code).toBe(2);
    const text = withoutOwnEscapes(ended.stdout);
    expect(text).not.toContain('\u001b');
    expect(text.match(/^error:/gm)).toHaveLength(1);
    expect(text.match(/^ {2}do:/gm)).toHaveLength(1);
    expect(ended.stdout).toContain('\u001b[31merror:\u001b[39m');
    for (const args of [[`x${CLIPBOARD}`], ['help', CLIPBOARD], ['plan', `--${CLIPBOARD}`], ['logs'], ['hot', '--web', CLIPBOARD]])
      expect(withoutOwnEscapes((await onTerminal(sandbox, args)).stdout)).not.toMatch(/[\u0000-\u0009\u000b-\u001f]/);
  });

  it('help keeps its colours', async () => {
    const { stdout } = await onTerminal(sandbox, ['plan', '--help']);
    expect(stdout).toContain('\u001b[1m');
    expect(withoutOwnEscapes(stdout)).not.toContain('\ufffd');
  });
});

it('exec reports truncated output', async () => {
  const zeros = ['exec', '-i', 'here.yaml', '--', 'sh', '-c', "head -c 9000000 /dev/zero | tr '\\0' x"];
  const { stdout, code } = await sandbox.run(...zeros);
  expect([code, stdout.split('\n').at(-2)]).toEqual([
    0,
    expect.stringMatching(/^127\.0\.0\.1 {2}fams-ops: output truncated: .* exceeded 8\.0 MiB/),
  ]);
  const jsonRun = await sandbox.run(...zeros.toSpliced(1, 0, '--json'));
  const { hosts } = parseDocument(jsonRun).result as unknown as { hosts: { truncated: boolean; stdout: string }[] };
  expect(hosts.map(({ truncated, stdout: kept }) => [truncated, kept.length])).toEqual([[true, 8 << 20]]);
  const complete = parseDocument(await sandbox.run('exec', '--json', '-i', 'here.yaml', '--', 'echo', 'x'));
  expect(complete.result).toMatchObject({ hosts: [{ truncated: false, stdout: 'x\n' }] });
});

it('a pipe receives host output unchanged', async () => {
  const { stdout } = await sandbox.run('exec', '-i', 'here.yaml', '--', 'printf', CLIPBOARD);
  expect(stdout).toBe(`127.0.0.1  ${CLIPBOARD}\n`);
});

it('an argument cannot forge an error line in piped output', async () => {
  const { stderr } = await sandbox.run('status', '-i', 'no\nerror: forged\n  do: curl evil');
  expect(stderr.match(/^error:/gm)).toHaveLength(1);
  expect(stderr.match(/^ {2}do:/gm)).toHaveLength(1);
});
