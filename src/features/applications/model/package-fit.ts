// Tells from its coordinates whether a Maven package is built for another version of Spark or Scala.
import { sparkGenerationOf, sparkMinorOf } from '../../streaming/index.js';

export interface Coordinates {
  readonly group: string;
  readonly artifact: string;
  readonly version: string;
}

export interface PackageMismatch {
  readonly problem: string;
  readonly fix: string;
  /** False if it fails as soon as the program uses it. */
  readonly mayWork: boolean;
}

/** The packages of docs/spark.md, which the tests run. */
export const TABLE_FORMATS = {
  spark: '4.1.4',
  delta: 'io.delta:delta-spark_4.1_2.13:4.4.1',
  iceberg: 'org.apache.iceberg:iceberg-spark-runtime-4.1_2.13:1.12.0',
} as const;

const SPARK_GROUP = 'org.apache.spark';
const SCALA_SUFFIX = /_(2\.1\d)$/;
/** As in `iceberg-spark-runtime-3.5`, `hudi-spark3.5-bundle` and the version `0.8.4-spark3.5`. */
const NAMED_SPARK = /spark(?:[-_][a-z]+)*[-_]?([2-9]\.\d)(?!\d)/;
/** Spark's own jars come first on the class path, and hide the classes of these. */
const INCLUDED_MODULE = /^spark-(core|catalyst|tags|sql|streaming|(sql|streaming|token-provider)-kafka-0-10)_/;

export function parseCoordinates(text: string): Coordinates {
  const [group = '', artifact = '', version = ''] = text.split(':');
  return { group, artifact, version };
}

const isIncluded = ({ group, artifact }: Coordinates): boolean => group === SPARK_GROUP && INCLUDED_MODULE.test(artifact);

function tableFormatOf({ group, artifact }: Coordinates): 'delta' | 'iceberg' | undefined {
  if (group === 'io.delta' && /^delta-(spark|core)_/.test(artifact)) return 'delta';
  return group === 'org.apache.iceberg' && artifact.startsWith('iceberg-spark-runtime') ? 'iceberg' : undefined;
}

/** The Spark of Delta's artifacts that name none, by the start of their version. */
const SPARK_OF_DELTA: readonly (readonly [RegExp, string])[] = [
  [/^[12]\./, '3'],
  [/^3\./, '3.5'],
  [/^4\.0\./, '4.0'],
  [/^4\.[1-3]\./, '4.1'],
  [/^4\.4\./, '4.2'],
];

/** As exact as the coordinates give it: `3`, `3.5` or `3.5.1`. */
function sparkOf(jar: Coordinates): string | undefined {
  const { group, artifact, version } = jar;
  if (group === SPARK_GROUP && SCALA_SUFFIX.test(artifact)) return version;
  const named = NAMED_SPARK.exec(`${artifact}:${version}`)?.[1];
  if (tableFormatOf(jar) !== 'delta') return named;
  const minor = named ?? SPARK_OF_DELTA.find(([start]) => start.test(version))?.[1];
  // Spark 4.1.2 has changed internal classes that this release of Delta uses.
  return minor === '4.1' && version === '4.1.0' ? '4.1.0' : minor;
}

/** Null if it fits, or if its coordinates do not tell. */
export function packageMismatchOf(jar: Coordinates, spark: string): PackageMismatch | null {
  const { scala } = sparkGenerationOf({ software: { spark: { version: spark } } }).submitted;
  const ownSpark = sparkOf(jar) ?? spark;
  const ownScala = SCALA_SUFFIX.exec(jar.artifact)?.[1] ?? scala;
  const others = [
    ...(`${spark}.`.startsWith(`${ownSpark}.`) ? [] : [`Spark ${ownSpark}`]),
    ...(ownScala === scala ? [] : [`Scala ${ownScala}`]),
  ];
  if (others.length === 0) return null;
  const usesInternals = tableFormatOf(jar) !== undefined || (jar.group === SPARK_GROUP && parseInt(ownSpark) !== parseInt(spark));
  return {
    problem: `${jar.group}:${jar.artifact}:${jar.version} is built for ${others.join(' and ')}, not for Spark ${spark} with Scala ${scala}`,
    fix: fixOf(jar, spark, scala),
    mayWork: isIncluded(jar) || (ownScala === scala && !usesInternals),
  };
}

function fixOf(jar: Coordinates, spark: string, scala: string): string {
  const { releases } = sparkGenerationOf({ software: { spark: { version: spark } } });
  if (isIncluded(jar)) return 'Remove it: Spark includes this module.';
  if (jar.group === SPARK_GROUP) return `Use ${jar.group}:${jar.artifact.replace(SCALA_SUFFIX, `_${scala}`)}:${spark}.`;
  const build = `its build for Spark ${sparkMinorOf(spark)} and Scala ${scala}`;
  const fitting = releases.findLast((release) => release !== spark && sparkMinorOf(release) === sparkOf(jar));
  const format = tableFormatOf(jar);
  if (fitting !== undefined && (format === undefined || fitting === TABLE_FORMATS.spark))
    return `Set spark.version: ${fitting}, or use ${build} if there is one.`;
  if (format === undefined || !releases.includes(TABLE_FORMATS.spark)) return `Use ${build}.`;
  return `Use ${TABLE_FORMATS[format]}${spark === TABLE_FORMATS.spark ? '' : `, and set spark.version: ${TABLE_FORMATS.spark}`}.`;
}

export const declaredMismatchesOf = (packages: readonly string[], spark: string): readonly PackageMismatch[] =>
  packages.flatMap((text) => packageMismatchOf(parseCoordinates(text), spark) ?? []);

/**
 * Empty while a declared package cannot work, because its dependencies would repeat that. The program may never load a dependency.
 * @param jars what the packages have resolved to
 */
export function transitiveMismatchesOf(
  packages: readonly string[],
  jars: readonly Coordinates[],
  spark: string,
): readonly PackageMismatch[] {
  if (declaredMismatchesOf(packages, spark).some(({ mayWork }) => !mayWork)) return [];
  return jars
    .filter((jar) => !isIncluded(jar) && !packages.some((text) => text.startsWith(`${jar.group}:${jar.artifact}:`)))
    .flatMap((jar) => packageMismatchOf(jar, spark) ?? [])
    .map(({ problem }) => ({
      problem: `the dependency ${problem}`,
      fix: `If the program fails, use a version of ${packages.join(' or ')} that is built for Spark ${sparkMinorOf(spark)}.`,
      mayWork: true,
    }));
}
