// Finds the Spark settings in a program's code that come too late, because the driver's JVM is running by then.
import { basename } from 'node:path';
import type { Application } from '../../model/settings.js';
import { RESERVED_APPLICATION_PROPERTIES } from '../../model/spark-properties.js';

export interface BuilderContext {
  readonly application: Application;
  readonly hasStorage: boolean;
  /** The Maven artifact ids of Spark's own jars. */
  readonly provided: readonly string[];
}

/** The version may be computed, and so may the end of the artifact. */
const COORDINATES = /(?<![\w./@:-])[a-z][\w.-]*:([a-z][\w.{}-]*):(?=[\d{%"'])[\w.{}-]*/gi;
const JAR_NAME = /\w[\w.-]*\.jar\b/g;

/** Without the versions of Spark, Scala and the library, which the inventory may have had to change. */
const libraryOf = (name: string): string => name.replace(/[-_](\d+\.|\{).*|\.jar$/, '');

/** What follows the key where it is set, or the option of spark-submit: its text if that is literal, else empty. */
function valueOf(code: string, key: string, option: string): string | undefined {
  const set = new RegExp(`(?<!get\\(\\s*)["']${key.replaceAll('.', '\\.')}["']\\s*(?:[,:]|\\]\\s*=)\\s*(?:["']([^"']*))?`).exec(code);
  const match = set ?? (code.includes('PYSPARK_SUBMIT_ARGS') ? new RegExp(`${option}[ ="']+([^\\s"'{]*)`).exec(code) : null);
  return match === null ? undefined : (match[1] ?? '');
}

/** Each follows the name of the file. @param code without comments */
export const builderWarningsOf = (code: string, context: BuilderContext): readonly string[] => [
  ...libraryWarningsOf(code, context),
  ...driverWarningsOf(code, context.application),
  ...masterWarningsOf(code, context),
];

function libraryWarningsOf(code: string, { application: { program, config }, provided }: BuilderContext): readonly string[] {
  const declared = [
    ...program.packages.map((one) => one.split(':')[1] ?? ''),
    ...program.jars.map(({ path }) => basename(path)),
    ...(config['spark.jars']?.match(JAR_NAME) ?? []),
  ];
  const has = (name: string): boolean => [...declared, ...provided].some((one) => libraryOf(one) === libraryOf(name));
  const advise = (what: string, key: string, found: readonly RegExpExecArray[]): readonly string[] => {
    const lacking = [...new Set(found.filter(([text, name = text]) => !has(name)).map(([text]) => text))];
    if (found.length > 0 ? lacking.length === 0 : declared.length > 0) return [];
    return [`${what}, which cannot extend the driver's class path. List ${lacking.join(', ') || 'the libraries'} in "${key}".`];
  };
  const setting = (key: string): string => `sets ${code.includes(key) ? key : 'PYSPARK_SUBMIT_ARGS'}`;
  const [jarsKey] =
    Object.entries({ 'spark.jars': '--jars', 'spark.driver.extraClassPath': '--driver-class-path' }).find(
      ([key, option]) => valueOf(code, key, option) !== undefined,
    ) ?? [];
  const callsDelta = /\bconfigure_spark_with_delta_pip\s*\(/.test(code);
  const coordinates = [...code.matchAll(COORDINATES)];
  return [
    ...(valueOf(code, 'spark.jars.packages', '--packages') === undefined
      ? callsDelta && coordinates.length > 0
        ? advise('has extra packages for Delta Lake', 'packages', coordinates)
        : []
      : advise(setting('spark.jars.packages'), 'packages', coordinates)),
    ...(jarsKey === undefined ? [] : advise(setting(jarsKey), 'jars', [...code.matchAll(JAR_NAME)])),
    ...(callsDelta && !has('delta-spark')
      ? [
          'calls configure_spark_with_delta_pip, which cannot download Delta Lake. List the io.delta:delta-spark build for your Spark version in "packages".',
        ]
      : []),
  ];
}

const megabytesOf = (size: string): number => parseFloat(size) * (/g/i.test(size) ? 1024 : 1);

function driverWarningsOf(code: string, { memory, jvmOptions, config }: Application): readonly string[] {
  const heap = valueOf(code, 'spark.driver.memory', '--driver-memory') ?? '';
  const hasOptions = valueOf(code, 'spark.driver.extraJavaOptions', '--driver-java-options') !== undefined;
  const keys = code.includes('PYSPARK_SUBMIT_ARGS') ? (code.match(/(?<=--conf\s+["']?)spark\.[\w.]+/g) ?? []) : [];
  return [
    ...(megabytesOf(heap) > megabytesOf(memory)
      ? [`sets the driver's memory, which stays at ${memory}. Set "memory: ${heap.toLowerCase()}".`]
      : []),
    ...(hasOptions && jvmOptions.length === 0
      ? [`sets options for the driver's JVM, which has already started. List them in "jvmOptions".`]
      : []),
    ...keys
      .filter((key) => !(key in config) && !(key in RESERVED_APPLICATION_PROPERTIES))
      .map((key) => `sets ${key} in PYSPARK_SUBMIT_ARGS, which is not read. Set it in "config".`),
  ];
}

function masterWarningsOf(code: string, { hasStorage }: BuilderContext): readonly string[] {
  const call =
    /(?:\.master\(|\.setMaster\(|\bSparkContext\((?:\s*master\s*=)?|["']spark\.master["']\s*[,:])\s*(?:f?["']([^"']+)|(\w+)\s*\))/;
  const [, literal, variable] = call.exec(code) ?? [];
  const master = variable === undefined ? literal : new RegExp(`\\b${variable}\\s*=\\s*f?["']([^"']+)`).exec(code)?.[1];
  if (master === undefined || (master.includes('{') && !master.startsWith('local'))) return [];
  const remedy = 'Remove that setting: "spark.storage" and "cores" decide where it runs.';
  if (!master.startsWith('local')) return [`sets the master to ${master}, in the place of the one that fams-ops gives it. ${remedy}`];
  return hasStorage ? [`sets the master to ${master}, so it bypasses the Spark workers. ${remedy}`] : [];
}
