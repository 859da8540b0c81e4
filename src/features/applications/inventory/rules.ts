// The rules for `applications` and `spark.storage` that involve more than one key.
import { nearestName } from '../../../errors/nearest.js';
import type { FeatureRuleContext } from '../../../inventory/feature-context.js';
import { validateEnvVarName } from '../../../inventory/schema/fields.js';
import { kafkaGenerationOf } from '../../../kafka/index.js';
import type { Cluster } from '../../../model/cluster.js';
import { isApplication } from '../../../model/queries/applications.js';
import { sparkGenerationOf, supportedSparkVersions } from '../../streaming/index.js';
import { applicationsOf, hostsOf, isPython, sharedStorageOf, usesJvm, usesSpark, type Application } from '../model/settings.js';
import { RESERVED_APPLICATION_PROPERTIES } from '../model/spark-properties.js';
import { APPLICATION_VARIABLES, KAFKA_4_VARIABLES, referencesIn } from '../model/variables.js';
import { checkPackages } from './packages.js';

type Report = (keys: readonly (string | number)[], message: string, hint: string) => void;

const PLAIN_SECRET = /password|secret|token|api_?key/i;
/** The start script needs these. */
const RESERVED_VARIABLE = /^(FAMS_OPS_.*|JAVA_HOME|SPARK_HOME|PYSPARK_PYTHON|PYSPARK_DRIVER_PYTHON|PYTHONPATH|CLASSPATH|IFS)$/;
const RESERVED_FOR_COMMAND = /^(FAMS_OPS_.*|JAVA_HOME|IFS)$/;

const suggest = (name: string, known: readonly string[], otherwise: string): string => {
  const guess = nearestName(name, known);
  return guess === undefined ? otherwise : `Did you mean "${guess}"?`;
};

export function checkApplications(context: FeatureRuleContext): void {
  const { cluster, problems, specs } = context;
  if (!supportedSparkVersions.includes(cluster.software.spark.version)) return;
  checkStorage(context);
  checkPackages(context);
  const applications = applicationsOf(cluster);
  for (const [i, application] of applications.entries()) {
    const report: Report = (keys, message, hint) => problems.error(['applications', i, ...keys], message, hint);
    const { name } = application;
    if (applications.findIndex((other) => other.name === name) < i)
      report(['name'], 'is the name of another application', 'Choose another name.');
    if (isApplication(name) || specs.some((spec) => spec.name === name))
      report(
        ['name'],
        'would be mistaken for a component in commands such as "restart"',
        isApplication(name) ? 'Choose a name that does not start with app-.' : `Choose another name, such as my-${name}.`,
      );
    const has = (key: string): boolean => context.source.has(['applications', i, key]);
    checkHosts(application, context, report, has);
    checkReadyPort(application, applications.slice(0, i), cluster, report);
    checkProgram(application, context, report, has);
    checkUser(application, context, report);
    const warn: Report = (keys, ...rest) => problems.warning(['applications', i, ...keys], ...rest);
    checkVariables(application, report, warn);
    checkReferences(application, context, warn);
  }
}

function checkHosts(application: Application, context: FeatureRuleContext, report: Report, has: (key: string) => boolean): void {
  const known = context.cluster.hosts.map(({ name }) => name);
  if (has('host') && has('hosts')) report(['host'], 'cannot be combined with hosts', 'List that host in hosts, and remove this key.');
  for (const [j, host] of hostsOf(application).entries()) {
    const keys = has('hosts') ? ['hosts', j] : ['host'];
    if (hostsOf(application).indexOf(host) < j) report(keys, 'is listed twice', 'A host runs one instance. Remove this entry.');
    else if (context.hostsValid && !known.includes(host))
      report(keys, 'is not in the inventory', suggest(host, known, `Use one of: ${known.join(', ')}.`));
  }
}

/** Whatever else has the port would pass the probe in the program's place. */
function checkReadyPort(application: Application, earlier: readonly Application[], { hosts }: Cluster, report: Report): void {
  const port = application.ready?.port;
  if (port === undefined) return;
  const [owner] = hosts
    .filter(({ name }) => hostsOf(application).includes(name))
    .flatMap(({ name, roles, settings }) => [
      ...earlier.filter((other) => other.ready?.port === port && hostsOf(other).includes(name)).map((other) => `${other.name} on ${name}`),
      ...roles.filter((role) => Object.values(settings[role]?.ports ?? {}).includes(port)).map((role) => `${role} on ${name}`),
    ]);
  if (owner !== undefined) report(['ready', 'port'], `is also the port of ${owner}`, 'Give one of them another port.');
}

function checkStorage({ cluster, problems, hostsValid }: FeatureRuleContext): void {
  const { sparkStorage, hosts } = cluster;
  if (sparkStorage === undefined) return;
  const path = ['spark', 'storage'];
  if (sparkStorage.kind === 's3' && !sparkGenerationOf(cluster).hasStructuredStreaming)
    problems.error(path, 'S3 requires Spark 4', 'Use a shared directory, or set kafka.version to a Kafka 4 release.');
  for (const role of ['spark-master', 'spark-worker'] as const)
    if (hostsValid && !hosts.some(({ roles }) => roles.includes(role)))
      problems.error(
        path,
        `needs a host with the ${role} role`,
        'Add the role to a host, or remove this key to run each application in one JVM.',
      );
}

function checkProgram(application: Application, { cluster }: FeatureRuleContext, report: Report, has: (key: string) => boolean): void {
  const { program, config } = application;
  const refuse = (keys: readonly string[], reason: string): void => {
    for (const key of keys.filter(has)) report([key], reason, 'Remove this key.');
  };
  // An invalid module has its own error, and leaves the kind of the program unknown.
  const hasInvalidModule = has('module') && program.module === null;
  if (!isPython(program) && !hasInvalidModule) refuse(['requirements', 'python', 'module'], 'applies only to a Python script');
  if (program.kind === 'pyspark') refuse(['class'], 'has no effect on a Python script');
  if (!usesJvm(program)) refuse(['class', 'packages', 'jars', 'jvmOptions'], 'applies only to a Spark or Java application');
  if (usesSpark(application)) refuse(['hosts', 'ready', 'before'], 'applies only to type: java, python or command');
  else if (application.everyMs !== null) {
    refuse(['ready'], 'cannot be combined with every, because a job is not ready between its runs');
    if (application.hosts !== undefined)
      report(['hosts'], 'cannot be combined with every, because each host would run the job', 'Use host instead.');
  }
  if (program.kind !== 'command' && has('command')) report(['command'], 'applies only to type: command', 'Set that type, or use args.');
  if (application.restart === 'always' && application.everyMs !== null)
    report(['restart'], 'cannot be always with every', 'Use every for a job that ends, and restart for one that should not.');
  if (!usesSpark(application)) refuse(['cores', 'config', 'executorMemory'], 'applies only to a Spark application');
  else if (sharedStorageOf(application, cluster) === undefined && has('executorMemory'))
    report(['executorMemory'], 'has no effect without spark.storage, because the tasks run in the driver', 'Use memory instead.');
  if (program.kind === 'pyspark' && !sparkGenerationOf(cluster).hasStructuredStreaming)
    report(
      ['file'],
      'Python applications require Spark 4',
      'Set kafka.version to a Kafka 4 release, or use a jar. For a script without Spark, set type: python.',
    );
  if (program.kind === 'java' && program.main.path.endsWith('.py'))
    report(['type'], 'java needs a jar', 'Use python, or remove this key to run the script with PySpark.');
  for (const key of Object.keys(config)) {
    const reason = Object.hasOwn(RESERVED_APPLICATION_PROPERTIES, key) ? RESERVED_APPLICATION_PROPERTIES[key] : undefined;
    if (!/^spark\.[\w.-]+$/.test(key))
      report(['config', key], 'is not a Spark property', "Pass the application's own settings in args or env.");
    else if (reason !== undefined) report(['config', key], `cannot be set: ${reason}`, 'Remove this property.');
  }
}

function checkUser({ user }: Application, { cluster }: FeatureRuleContext, report: Report): void {
  const names = cluster.users.map(({ name }) => name);
  if (!kafkaGenerationOf(cluster.software.kafka.version).supports.acls) {
    if (user !== null) report(['user'], `has no effect: Kafka ${cluster.software.kafka.version} has no ACLs`, 'Remove this key.');
  } else if (user === null) {
    if (cluster.access !== 'open') report([], 'has no user', 'Set user to an entry of users, whose ACLs the application gets.');
  } else if (!names.includes(user))
    report(['user'], 'is not in users', suggest(user, names, 'Add it to users, with the topics that the application reads and writes.'));
}

function checkVariables({ env, secretsEnv, args, program, before = [] }: Application, report: Report, warn: Report): void {
  for (const [key, variables] of Object.entries({ env, secretsEnv }))
    for (const name of Object.keys(variables)) {
      const fault = validateEnvVarName(name);
      if (fault !== undefined) report([key, name], fault.message, fault.hint ?? '');
      else if ((program.kind === 'command' ? RESERVED_FOR_COMMAND : RESERVED_VARIABLE).test(name))
        report([key, name], 'is set by fams-ops', 'Use another name.');
    }
  for (const [name, value] of Object.entries(env)) {
    if (Object.hasOwn(secretsEnv, name)) report(['env', name], 'is also in secretsEnv', 'Remove one of the two.');
    else if (value.includes('\0')) report(['env', name], 'contains a NUL character', 'Remove it.');
    else if (PLAIN_SECRET.test(name) && !/(file|path|url)$/i.test(name))
      warn(['env', name], 'looks like a secret, and would be shown in plans', 'Move it to secretsEnv.');
  }
  for (const [key, words] of Object.entries({ args, command: program.command, before }))
    for (const [j, text] of words.entries()) if (text.includes('\0')) report([key, j], 'contains a NUL character', 'Remove it.');
}

/** Only warns, because the program or its shell may expand the text itself. */
function checkReferences({ args, env, config, jvmOptions, program }: Application, { cluster }: FeatureRuleContext, warn: Report): void {
  const missing: readonly string[] = sparkGenerationOf(cluster).hasLegacyClient ? KAFKA_4_VARIABLES : [];
  const known: readonly string[] = APPLICATION_VARIABLES.filter((name) => !missing.includes(name));
  const command = program.command.includes('-c') ? [] : program.command;
  for (const [key, texts] of Object.entries({ args, env, config, jvmOptions, command }))
    for (const [entry, text] of Object.entries(texts)) {
      const keys = [key, Array.isArray(texts) ? Number(entry) : entry];
      const unknown = referencesIn(text).find((name) => !known.includes(name));
      if (unknown !== undefined)
        warn(keys, `refers to ${unknown}, which this cluster does not set`, suggest(unknown, known, `Use one of: ${known.join(', ')}.`));
      else if (key !== 'args' && key !== 'env' && referencesIn(text).length > 0)
        warn(keys, 'is not expanded', 'Only args and env are. For a JVM option of type: java, set JAVA_TOOL_OPTIONS in env.');
    }
}
