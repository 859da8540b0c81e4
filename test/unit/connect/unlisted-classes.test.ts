// Transformations in a jar without a ServiceLoader manifest, beside a connector that has one. javac makes the class files.
// @module-tag javac
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseJavaClassFile } from '../../../src/util/class-file.js';
import { pluginClassesIn } from '../../../src/features/connect/live/software/classes.js';
import { corrupted, fuzzBinaryParser } from '../../support/fuzz/fuzz-bytes.js';

const API = 'org.apache.kafka.connect.transforms';
const SOURCES = {
  Transformation: `package ${API}; public interface Transformation {}`,
  Mask: `package example; public abstract class Mask implements Cloneable, ${API}.Transformation {
    long big = 1L << 40; Runnable lambda = () -> {};
    public static class Value extends Mask {}
  }`,
  Helper: `package example; public class Helper { ${API}.Transformation used; }`,
};

const dir = mkdtempSync(join(tmpdir(), 'fams-ops-classes-'));

beforeAll(() => {
  const run = (command: string, ...args: readonly string[]): unknown => execFileSync(command, args, { cwd: dir });
  for (const [name, text] of Object.entries(SOURCES)) writeFileSync(join(dir, `${name}.java`), text);
  mkdirSync(join(dir, 'META-INF/services'), { recursive: true });
  writeFileSync(join(dir, 'META-INF/services/org.apache.kafka.connect.sink.SinkConnector'), 'example.Sink\n');
  run('javac', '-d', '.', ...Object.keys(SOURCES).map((name) => `${name}.java`));
  run('jar', 'cf', 'sink.jar', 'META-INF');
  run('jar', 'cf', 'mask.jar', 'example');
}, 120_000);
afterAll(() => rmSync(dir, { recursive: true }));

it('finds the classes that Connect can instantiate, and no others', async () => {
  const jars = new Map(['sink.jar', 'mask.jar'].map((name) => [name, join(dir, name)]));
  expect(await pluginClassesIn(jars)).toEqual({ classes: ['example.Mask$Value', 'example.Sink'], unlisted: ['example.Mask$Value'] });
});

it('survives corrupt class files', async () => {
  const bytes = readFileSync(join(dir, 'example/Mask.class'));
  const interfaces = ['java/lang/Cloneable', `${API}.Transformation`.replaceAll('.', '/')];
  expect(parseJavaClassFile(bytes)).toMatchObject({
    name: 'example/Mask',
    superclass: 'java/lang/Object',
    interfaces,
    isInstantiable: false,
  });
  await fuzzBinaryParser(corrupted([bytes]), parseJavaClassFile);
});
