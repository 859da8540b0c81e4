// The wrapper scripts for Kafka's console tools, run in every supported shell with fake tools.
// @module-tag linux
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { toKafkaToolResult, runKafkaTool, toolOutputTail, type ConsoleToolScript } from '../../../../src/kafka/live/run-tool.js';
import type { LiveCluster } from '../../../../src/model/live.js';
import type { ScriptOutcome } from '../../../../src/model/session.js';
import { resolvedCluster } from '../../../support/fixtures/evidence.js';
import { SHELLS, TestHost } from '../../../support/fakes/test-shells.js';
import { waitUntil } from '../../../support/runner/wait-until.js';

const outcome = (stdout: string, stderr: string, code = 1): ScriptOutcome => ({ kind: 'exit', code, stdout, stderr, truncated: false });

describe('the output of a tool', () => {
  it('is reduced to its last lines, without JVM notices and stack frames', () => {
    expect(toolOutputTail(outcome('Created', 'NOTE: Picked up JDK_JAVA_OPTIONS: -X\n\tat kafka.Main\n'))).toBe('Created');
    expect(toolOutputTail(outcome('a\nb\nc\nd\n', ''))).toBe('b | c | d');
    expect(toolOutputTail(outcome('', '', 127))).toBe('no output (exit code 127)');
    expect(toolOutputTail({ kind: 'lost', reason: 'reset', stdout: '', stderr: '', truncated: false })).toBe('lost: reset');
    expect(toolOutputTail({ kind: 'timed-out', afterMs: 9000, stdout: '', stderr: 'x', truncated: false })).toBe('timed out after 9 s: x');
  });
});

describe('the result of a tool', () => {
  const kind = (code: number, stderr = ''): string => toKafkaToolResult(outcome('', stderr, code)).kind;

  it('is "failed" only if the tool ran', () => {
    expect(kind(0)).toBe('done');
    expect(kind(124)).toBe('failed');
    expect(kind(1, 'org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected')).toBe('failed');
    expect(kind(1, '2026-01-31 10:00:00,000 WARN  Fetching topic metadata failed (kafka.client.ClientUtils$)')).toBe('failed');
    expect(kind(1, 'Exception in thread "main" org.I0Itec.zkclient.exception.ZkTimeoutException: Unable to connect')).toBe('failed');
  });

  it.each([
    [75, 'cannot create a temporary directory in /home/fams/.fams-ops/fams/run'],
    [1, ''],
    [1, 'kafka-run-class.sh: there is no java: install a Java runtime'],
    [1, 'Error: Could not create the Java Virtual Machine.'],
    [1, 'Error: Could not find or load main class kafka.tools.ConsoleProducer'],
    [1, 'Exception in thread "main" java.lang.NoClassDefFoundError: kafka/utils/Logging'],
    [124, 'There is insufficient memory for the Java Runtime Environment to continue.'],
    [1, 'WARN  no (kafka.utils.X)\njava.lang.OutOfMemoryError: unable to create native thread'],
  ])('is "not-run" for an error unrelated to the cluster: %i %s', (code, stderr) => {
    expect(kind(code, stderr)).toBe('not-run');
  });

  it('is "not-run" when no normal exit was observed', () => {
    const none = { stdout: '', stderr: '', truncated: false };
    expect(toKafkaToolResult({ kind: 'lost', reason: 'reset', ...none })).toEqual({ kind: 'not-run', output: 'lost: reset' });
    expect(toKafkaToolResult({ kind: 'refused', reason: 'no more sessions', ...none }).kind).toBe('not-run');
    expect(toKafkaToolResult({ kind: 'timed-out', afterMs: 9000, ...none }).kind).toBe('not-run');
    expect(toKafkaToolResult({ kind: 'aborted', ...none }).kind).toBe('not-run');
    expect(toKafkaToolResult({ kind: 'exit', code: 0, signal: 'KILL', ...none }).kind).toBe('not-run');
  });
});

describe.each(SHELLS)('in %s', (shell) => {
  let host: TestHost;

  beforeEach(() => {
    host = new TestHost(shell);
  });
  afterEach(() => host.remove());

  const file = (name: string): string => join(host.home, name);
  const lines = (name: string): readonly string[] => readFileSync(file(name), 'utf8').trim().split('\n');

  /** Installs a fake Kafka tool that writes its arguments to `args` and its pid to `pid`, then runs `body`. */
  function tool(name: string, body: string): void {
    const bin = file('kafka_2.10-0.8.2.1/bin');
    mkdirSync(bin, { recursive: true });
    mkdirSync(join(host.base, 'conf'), { recursive: true });
    mkdirSync(join(host.base, 'run'), { recursive: true });
    writeFileSync(join(host.base, 'conf/tools.env'), "export TOOLS='from tools.env'\n");
    const path = join(bin, name);
    writeFileSync(path, `#!/bin/sh\nprintf '%s\\n' "$@" >'${file('args')}'\necho $$ >'${file('pid')}'\n${body}\n`);
    chmodSync(path, 0o755);
  }

  /** A script that runs until SIGTERM, or ignores the signal if requested. */
  const endless = (before: string, ignoreSigterm = false): string =>
    `trap '${ignoreSigterm ? ':' : `echo TERM >"${file('told')}"; exit 143`}' TERM\n${before}\nwhile :; do sleep 1; done`;

  async function run(script: ConsoleToolScript, args: readonly string[], seconds = 20): Promise<ScriptOutcome> {
    const session = host.session('n1');
    const { signal } = new AbortController();
    const live: LiveCluster = {
      signal,
      isReachable: () => true,
      session: () => session,
      dial: () => Promise.reject(new Error('unexpected dial')),
    };
    const resolved = resolvedCluster({ hosts: 1, home: () => host.home });
    const placed = resolved.placed.find(({ instance }) => instance.component === 'kafka');
    if (placed === undefined) throw new Error('no broker');
    // TestHost uses the base directory of a cluster named "test".
    const layout = { ...placed.layout, service: { ...placed.layout.service, base: host.base } };
    try {
      return await runKafkaTool({ ...placed, layout }, live, { script, args, seconds, signal });
    } finally {
      session.close();
    }
  }

  const code = (result: ScriptOutcome): number | string => (result.kind === 'exit' ? result.code : result.kind);
  const waitForExit = (): Promise<void> => {
    const pid = Number(lines('pid')[0]);
    return waitUntil(`process ${pid} to exit`, 20_000, () => Promise.resolve(!existsSync(`/proc/${pid}`) || 'still running'));
  };

  it.each([
    ['fams-ops', '#!/bin/sh', 'exec "${self%/*}/kafka-run-class.sh" kafka.tools.ConsoleProducer "$@"', 'true'],
    ['Apache', '#!/bin/bash', 'exec $(dirname $0)/kafka-run-class.sh kafka.tools.ConsoleProducer $@', '[[ -n $BASH ]]'],
  ])('runs a tool of the %s bundle although its scripts cannot be executed', async (_bundle, shebang, call, condition) => {
    if (shebang === '#!/bin/bash') symlinkSync('/bin/bash', join(host.fakes, 'bash'));
    tool('kafka-console-producer.sh', call);
    const bin = file('kafka_2.10-0.8.2.1/bin');
    chmodSync(join(bin, 'kafka-console-producer.sh'), 0o644);
    writeFileSync(join(bin, 'kafka-run-class.sh'), `${shebang}\n${condition} && echo "$1 $2 $(cat)" >'${file('ran')}'\n`);
    expect(code(await run('console-produce', ['b1:9092', 'probe', 'token']))).toBe(0);
    expect(lines('ran')).toEqual(['kafka.tools.ConsoleProducer --broker-list token']);
  });

  describe('the consumer', () => {
    const consume = (line: string, seconds?: number) =>
      run('console-consume', ['z1:2181/kafka', 'probe', line, join(host.base, 'run')], seconds);

    it('is stopped with SIGTERM as soon as the line arrives, so that it can delete its group', async () => {
      tool('kafka-console-consumer.sh', endless(`cp "$7" '${file('config')}'; echo something; echo 'x token'; echo 'token x'; echo token`));
      expect(code(await consume('token'))).toBe(0);
      expect(lines('told')).toEqual(['TERM']);
      expect(lines('args').slice(0, -1)).toEqual([
        ...['--zookeeper', 'z1:2181/kafka', '--topic', 'probe', '--from-beginning'],
        '--consumer.config',
      ]);
      // The default consumer id requires the local host name, which does not resolve everywhere.
      expect(lines('config')).toEqual([expect.stringMatching(/^consumer\.id=fams-ops-\w+-\d+$/)]);
      await waitForExit();
      expect(readdirSync(join(host.base, 'run'))).toEqual([]);
    });

    it('keeps its stdout open until it is stopped, so that it does not exit early', async () => {
      const onSigterm = `echo more && echo open >"${file('told')}"; exit 143`;
      tool('kafka-console-consumer.sh', `trap '${onSigterm}' TERM\necho token\nwhile :; do sleep 1; done`);
      expect(code(await consume('token'))).toBe(0);
      expect(lines('told')).toEqual(['open']);
    });

    it('matches only the whole line', async () => {
      tool('kafka-console-consumer.sh', endless("echo 'x token'; echo 'tokenx'; echo warning >&2"));
      const result = await consume('token', 2);
      expect([code(result), toKafkaToolResult(result).kind]).toEqual([124, 'failed']);
      expect(toolOutputTail(result)).toBe('warning');
      expect(lines('told')).toEqual(['TERM']);
    });

    it('is not waited for after it exits', async () => {
      tool('kafka-console-consumer.sh', 'echo no broker >&2; exit 1');
      const result = await consume('token', 60);
      expect(code(result)).toBe(1);
      expect(toolOutputTail(result)).toBe('no broker');
    });

    it('distinguishes a tool that cannot run from one that receives nothing', async () => {
      tool('kafka-console-consumer.sh', 'kill -KILL $$');
      expect(toKafkaToolResult(await consume('token'))).toEqual({
        kind: 'not-run',
        output: expect.stringContaining('the tool was killed by signal 9, which fams-ops did not send') as string,
      });
      tool('kafka-console-consumer.sh', 'exit 127');
      expect(toKafkaToolResult(await consume('token'))).toEqual({
        kind: 'not-run',
        output: 'the tool could not be started (exit code 127)',
      });
      tool('kafka-console-consumer.sh', 'exit 0');
      expect(code(await consume('token'))).toBe(1);
      rmSync(join(host.base, 'run'), { recursive: true });
      const result = toKafkaToolResult(await consume('token'));
      expect(result.kind).toBe('not-run');
      expect(result.kind === 'not-run' && result.output).toContain(`cannot create a temporary directory in ${join(host.base, 'run')}`);
    });

    // Takes 11 s and does not depend on the shell.
    if (shell === SHELLS[0])
      it('is killed if it ignores SIGTERM', async () => {
        tool('kafka-console-consumer.sh', endless('', true));
        expect(code(await consume('token', 1))).toBe(124);
        await waitForExit();
      });
  });

  describe('the producer', () => {
    const produce = (seconds?: number) => run('console-produce', ['b1:9092,b2:9092', 'probe', "it's $HOME"], seconds);

    it('receives the line unchanged and uses acks=-1', async () => {
      tool('kafka-console-producer.sh', `cat >'${file('line')}'; echo "$TOOLS" >'${file('env')}'`);
      expect(code(await produce())).toBe(0);
      expect(lines('line')).toEqual(["it's $HOME"]);
      expect(lines('env')).toEqual(['from tools.env']);
      expect(lines('args')).toEqual(['--broker-list', 'b1:9092,b2:9092', '--topic', 'probe', '--sync', '--request-required-acks', '-1']);
    });

    it('reports its failure', async () => {
      tool('kafka-console-producer.sh', 'cat >/dev/null; echo not enough replicas >&2; exit 1');
      const result = await produce();
      expect([code(result), toolOutputTail(result)]).toEqual([1, 'not enough replicas']);
    });

    it('is stopped when it hangs', async () => {
      tool('kafka-console-producer.sh', endless(''));
      expect(code(await produce(1))).toBe(124);
      await waitForExit();
    });

    it('counts as not run when another process kills it', async () => {
      tool('kafka-console-producer.sh', 'kill -TERM $$');
      expect(toKafkaToolResult(await produce())).toEqual({
        kind: 'not-run',
        output: expect.stringContaining('the tool was killed by signal 15, which fams-ops did not send') as string,
      });
    });
  });

  it('reports missing tools', async () => {
    const result = await run('console-produce', ['b1:9092', 'probe', 'line']);
    expect([code(result), toKafkaToolResult(result).kind]).toEqual([75, 'not-run']);
    expect(toolOutputTail(result)).toMatch(/kafka_2\.10-0\.8\.2\.1\/bin\S* or \S*tools\.env is missing$/);
  });
});
