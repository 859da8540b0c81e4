// Inspection of real jars, built with javac and jar, and of files that only look like jars.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseJavaClassFile, javaReleaseOf } from '../../../../src/util/class-file.js';
import { inspectApplicationJar } from '../../../../src/features/applications/live/submit/application-jar.js';
import { FUZZ_TIMEOUT_MS } from '../../../support/fuzz/fuzz-limits.js';
import { fuzzTextParser } from '../../../support/fuzz/fuzz-text.js';

const SOURCES = {
  'org/apache/spark/streaming/kafka/KafkaUtils.java':
    'package org.apache.spark.streaming.kafka; public class KafkaUtils { public static void createStream() {} public static void createDirectStream() {} }',
  'a/Direct.java':
    'package a; public class Direct { public static void main(String[] args) { org.apache.spark.streaming.kafka.KafkaUtils.createDirectStream(); } }',
  'a/Receiving.java': 'package a; public class Receiving { public static void main(String[] args) { new Wiring().wire(new Wiring[0]); } }',
  'a/Wiring.java':
    'package a; class Wiring { void wire(Wiring[] more) { Runnable r = () -> org.apache.spark.streaming.kafka.KafkaUtils.createStream(); r.run(); } }',
  'a/NoMain.java': 'package a; public class NoMain { public long twice(double d) { return 2L * 3000000000L; } }',
  'scala/Predef$.java':
    'package scala; public class Predef$ { public static Object ArrowAssoc(Object any) { return any; } public static Object any2ArrowAssoc(Object any) { return any; } }',
  'scala/App.java': 'package scala; public interface App { static void $init$(App one) {} }',
  'scala/App$class.java': 'package scala; public class App$class { public static void $init$(App one) {} }',
  'scala/collection/immutable/ArraySeq.java': 'package scala.collection.immutable; public class ArraySeq {}',
  'a/Ours.java':
    'package a; public class Ours { public static void main(String[] args) { scala.Predef$.any2ArrowAssoc(1); scala.App$class.$init$(null); } }',
  'a/Later11.java': 'package a; public class Later11 { public static void main(String[] args) { scala.Predef$.ArrowAssoc(1); } }',
  'a/Later12.java': 'package a; public class Later12 { public static void main(String[] args) { scala.App.$init$(null); } }',
  'a/Later13.java':
    'package a; public class Later13 { public static void main(String[] args) { new scala.collection.immutable.ArraySeq(); } }',
  'org/apache/spark/sql/streaming/DataStreamWriter.java':
    'package org.apache.spark.sql.streaming; public class DataStreamWriter { public static void start() {} }',
  'a/Query.java':
    'package a; public class Query { public static void main(String[] args) { org.apache.spark.sql.streaming.DataStreamWriter.start(); } }',
  'a/Heir.java': 'package a; public class Heir extends Direct {}',
};

describe('an application jar', { tags: ['javac'] }, () => {
  let dir: string;
  let jar: string;
  beforeAll(() => {
    dir = mkdtempSync(join(tmpdir(), 'fams-ops-jar-'));
    for (const [path, text] of Object.entries(SOURCES)) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), text);
    }
    execFileSync('javac', ['--release', '8', '-Xlint:-options', '-d', 'classes', ...Object.keys(SOURCES)], { cwd: dir });
    execFileSync('jar', ['cf', 'program.jar', '-C', 'classes', 'a'], { cwd: dir });
    jar = join(dir, 'program.jar');
  });
  afterAll(() => rmSync(dir, { recursive: true, force: true }));

  const inspect = (path: string, mainClass: string, scala = '2.10') =>
    inspectApplicationJar(path, mainClass, scala, new AbortController().signal);
  const writeJar = (name: string, bytes: Buffer): string => {
    writeFileSync(join(dir, name), bytes);
    return join(dir, name);
  };

  it('yields its checksum, its class version and whether the main class uses a receiver', async () => {
    expect(await inspect(jar, 'a.Receiving')).toMatchObject({ name: 'program.jar', classVersion: 52, usesReceiver: true });
    expect(await inspect(jar, 'a.Direct')).toMatchObject({ usesReceiver: false });
    expect((await inspect(jar, 'a.Direct')).sha256).toMatch(/^[0-9a-f]{64}$/);
  });

  it('may inherit its main method, but must have one', async () => {
    expect(await inspect(jar, 'a.Heir')).toMatchObject({ mainClass: 'a.Heir' });
    await expect(inspect(jar, 'a.NoMain')).rejects.toMatchObject({ code: 'USAGE', message: expect.stringContaining('no main') as string });
  });

  it.each(['a.Later11', 'a.Later12', 'a.Later13'])('is refused if %s was built with a newer Scala', async (name) => {
    await expect(inspect(jar, name)).rejects.toMatchObject({ code: 'USAGE', message: expect.stringContaining('Scala 2.10') as string });
  });

  it('may be built with a newer Scala for a newer Spark', async () => {
    expect(await inspect(jar, 'a.Later13', '2.13')).toMatchObject({ mainClass: 'a.Later13', isStateful: false });
  });

  it('is stateful if it starts a streaming query', async () => {
    expect(await inspect(jar, 'a.Query', '2.13')).toMatchObject({ isStateful: true });
  });

  it('yields a result or one clear error however it is corrupted', { timeout: FUZZ_TIMEOUT_MS }, async () => {
    const damaged = join(dir, 'damaged.jar');
    const take = async (text: string): Promise<unknown> => {
      writeFileSync(damaged, Buffer.from(text, 'latin1'));
      return inspect(damaged, 'a.Direct');
    };
    await fuzzTextParser([readFileSync(jar, 'latin1')], take);
  });

  it('may be built with Scala 2.10', async () => {
    expect(await inspect(jar, 'a.Ours')).toMatchObject({ mainClass: 'a.Ours' });
  });

  it('may have a launch script prepended, which shifts the zip offsets', async () => {
    const script = Buffer.from('#!/bin/sh\nexec java -jar "$0" "$@"\n');
    expect(await inspect(writeJar('started.jar', Buffer.concat([script, readFileSync(jar)])), 'a.Receiving')).toMatchObject({
      usesReceiver: true,
    });
  });

  it('may have trailing padding, as in Java', async () => {
    const padded = writeJar('padded.jar', Buffer.concat([readFileSync(jar), Buffer.alloc(512)]));
    expect(await inspect(padded, 'a.Receiving')).toMatchObject({ usesReceiver: true });
  });

  it('gets a suggestion for a mistyped class name', async () => {
    await expect(inspect(jar, 'com.example.Direct')).rejects.toMatchObject({ code: 'USAGE', todo: ['Did you mean --class a.Direct?'] });
    await expect(inspect(jar, 'a.Recieving')).rejects.toMatchObject({ todo: ['Did you mean --class a.Receiving?'] });
  });

  it.each(['', 'a b', '../../etc', 'a..B', '-x', 'a/Direct'])('is refused with the invalid class name %j', async (name) => {
    await expect(inspect(jar, name)).rejects.toMatchObject({ code: 'USAGE', exitCode: 2 });
  });

  it('is refused if it is missing, not a jar, truncated or corrupt', async () => {
    const intact = readFileSync(jar);
    await expect(inspect(join(dir, 'nothing.jar'), 'a.Direct')).rejects.toMatchObject({ code: 'USAGE' });
    await expect(inspect(dir, 'a.Direct')).rejects.toMatchObject({ code: 'USAGE' });
    for (const bytes of [Buffer.alloc(0), Buffer.from('#!/bin/sh\n'), intact.subarray(0, intact.length - 30), intact.subarray(100)])
      await expect(inspect(writeJar('other.jar', bytes), 'a.Direct')).rejects.toMatchObject({ code: 'USAGE' });
    for (let i = 0; i < intact.length - 22; i += 97) {
      const broken = Buffer.from(intact);
      broken.fill(0xff, i, i + 8);
      // The corruption either causes a usage error or misses the parts that are read.
      await inspect(writeJar('broken.jar', broken), 'a.Direct').catch((error: unknown) => expect(error).toMatchObject({ code: 'USAGE' }));
    }
  });

  it('has class files that parse as javac wrote them', () => {
    const parsed = parseJavaClassFile(readFileSync(join(dir, 'classes/a/NoMain.class')));
    expect(parsed).toMatchObject({ version: 52, superclass: 'java/lang/Object', mayHaveMain: false });
    expect(javaReleaseOf(parsed?.version ?? 0)).toBe(8);
    expect(parseJavaClassFile(readFileSync(join(dir, 'classes/a/Receiving.class')))).toMatchObject({
      classes: expect.arrayContaining(['a/Wiring']) as string[],
    });
    expect(parseJavaClassFile(Buffer.from([0xca, 0xfe, 0xba, 0xbe, 0, 0]))).toBeNull();
    expect(parseJavaClassFile(Buffer.from('no class'))).toBeNull();
  });
});
