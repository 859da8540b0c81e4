// The scripts of the assembled Kafka 0.8 bundle.
// @module-tag linux
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { bundleTemplateDirOf } from '../../../src/bundle/lock.js';
import { kafkaProduct } from '../../../src/bundle/products/kafka.js';
import { scratch } from './archives.js';
import { lines, scriptsOf, SHELLS } from './script-helpers.js';

describe.each(SHELLS)('in %s', (...shell) => {
  it('passes arguments through unchanged', () => {
    const { home, env } = scriptsOf(kafkaProduct);
    const args = ['--topic', 'a b', '*', '', '-daemon', "it's $HOME"];
    expect(lines(shell, join(home, 'bin/kafka-topics.sh'), args, env)).toEqual([
      '-Xmx256M',
      '-server',
      '-XX:+UseG1GC',
      '-Djava.awt.headless=true',
      `-Dlog4j.configuration=file:${home}/config/tools-log4j.properties`,
      `-Dkafka.logs.dir=${home}/logs`,
      '-Dkafka.logs.name=TopicCommand',
      '-cp',
      `${home}/libs/*`,
      'kafka.admin.TopicCommand',
      ...args,
    ]);
    expect(readdirSync(home).sort()).toEqual(['bin', 'java']);
  });

  it("honours the environment variables of Kafka's own scripts", () => {
    const { home, env } = scriptsOf(kafkaProduct);
    const set = {
      KAFKA_HEAP_OPTS: '-Xmx2G -Xms1G',
      KAFKA_OPTS: '-Da=1 -Db=*',
      KAFKA_JVM_PERFORMANCE_OPTS: '-Dperformance',
      KAFKA_GC_LOG_OPTS: '-Xlog:gc',
      KAFKA_LOG4J_OPTS: '-Dlog4j.configuration=file:/elsewhere',
      LOG_DIR: '/var/log/k k',
      JMX_PORT: '9999',
      KAFKA_JMX_OPTS: '-Djmx',
      CLASSPATH: '/more.jar',
    };
    expect(lines(shell, join(home, 'bin/kafka-server-start.sh'), ['my server.properties'], { ...env, ...set })).toEqual([
      '-Xmx2G',
      '-Xms1G',
      '-Dperformance',
      '-Da=1',
      '-Db=*',
      '-Xlog:gc',
      '-Djmx',
      '-Dcom.sun.management.jmxremote.port=9999',
      '-Dlog4j.configuration=file:/elsewhere',
      '-Dkafka.logs.dir=/var/log/k k',
      '-Dkafka.logs.name=kafkaServer',
      '-cp',
      `/more.jar:${home}/libs/*`,
      'kafka.Kafka',
      'my server.properties',
    ]);
  });

  it('finds its directory when called through a symlink', () => {
    const { home, env } = scriptsOf(kafkaProduct);
    const link = join(scratch(), 'topics');
    symlinkSync(join(home, 'bin/kafka-topics.sh'), link);
    expect(lines(shell, link, ['--list'], env)).toContain(`${home}/libs/*`);
  });
});

it('reports where it looked for a missing Java, and does nothing without a class', () => {
  const { home } = scriptsOf(kafkaProduct);
  const run = (env: NodeJS.ProcessEnv, ...args: string[]) =>
    spawnSync(join(home, 'bin/kafka-run-class.sh'), args, { env, encoding: 'utf8' });
  expect(run({ PATH: process.env['PATH'], JAVA_HOME: '/nowhere' }, 'X')).toMatchObject({
    status: 1,
    stderr: 'kafka-run-class.sh: there is no /nowhere/bin/java: install a Java runtime (8 or later) or set JAVA_HOME\n',
  });
  expect(run({ PATH: process.env['PATH'] }).stderr).toContain('usage: kafka-run-class.sh');
  expect(spawnSync(join(home, 'bin/kafka-server-start.sh'), ['-daemon']).status).toBe(1);
  expect(existsSync(join(home, 'logs'))).toBe(false);
});

it('has every script under its official name, executable and with a header comment', () => {
  const names = readdirSync(new URL('bin/', bundleTemplateDirOf(kafkaProduct))).sort();
  expect(names).toMatchInlineSnapshot(`
    [
      "kafka-console-consumer.sh",
      "kafka-console-producer.sh",
      "kafka-consumer-offset-checker.sh",
      "kafka-preferred-replica-election.sh",
      "kafka-reassign-partitions.sh",
      "kafka-replica-verification.sh",
      "kafka-run-class.sh",
      "kafka-server-start.sh",
      "kafka-server-stop.sh",
      "kafka-simple-consumer-shell.sh",
      "kafka-stop-class.sh",
      "kafka-topics.sh",
      "zookeeper-server-start.sh",
      "zookeeper-server-stop.sh",
      "zookeeper-shell.sh",
    ]
  `);
  // The modes in the archive are set during assembly; these are the modes in the checkout.
  for (const name of names) execFileSync('test', ['-x', new URL(`bin/${name}`, bundleTemplateDirOf(kafkaProduct)).pathname]);
  for (const name of names)
    expect(readFileSync(new URL(`bin/${name}`, bundleTemplateDirOf(kafkaProduct)), 'utf8')).toMatch(/^#!\/bin\/sh\n# /);
});
