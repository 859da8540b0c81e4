// The driver command line of a submitted application. Arguments are passed verbatim.
import { describe, expect, it } from 'vitest';
import { instancesOf } from '../../../../src/model/queries/instances.js';
import {
  sparkDriverCommand,
  splitJavaOptions,
  type SubmittedApp,
} from '../../../../src/features/applications/flows/submit/driver-command.js';
import type { ComponentName } from '../../../../src/model/cluster.js';
import { JAVA_17, JAVA_8, resolvedFor } from '../../../support/fixtures/cluster.js';

const APP: SubmittedApp = {
  jars: [],
  settings: { properties: {}, secretProperties: {}, environment: {} },
  main: '/home/fams/.fams-ops/fams/submitted/jars/5f/app.jar',
  mainClass: 'a.Top',
  arguments: ['a b', '--class', "it's $(id)"],
  name: 'my name',
  cores: 3,
  driverMemory: '600m',
  executorMemory: '700m',
  conf: new Map(),
  runDir: '/home/fams/.fams-ops/fams/submitted/run/1',
};

describe('the driver command', () => {
  const resolved = (java = JAVA_17) =>
    resolvedFor({
      java,
      hosts: [
        {
          address: '10.0.0.1',
          roles: ['kafka', 'zookeeper', 'spark-master', 'calculator'],
          settings: { calculator: { ports: { driverWeb: 5000 } } },
        },
        { address: '10.0.0.2', roles: ['spark-master', 'spark-worker'] },
      ],
    });
  const command = (conf: Readonly<Record<string, string>> = {}, component: ComponentName = 'calculator', java = JAVA_17) => {
    const cluster = resolved(java);
    const [instance] = instancesOf(cluster, component);
    if (instance === undefined) throw new Error('no instance');
    return sparkDriverCommand(instance, cluster, { ...APP, conf: new Map(Object.entries(conf)) });
  };
  const after = (args: readonly string[], flag: string): readonly string[] =>
    args.flatMap((arg, i) => (arg === flag ? [args[i + 1] ?? ''] : []));

  it('has all masters, the core limit and its own UI port, and ends with the jar and its arguments', () => {
    const { argv } = command();
    expect(after(argv, '--master')).toEqual(['spark://10.0.0.1:7077,10.0.0.2:7077']);
    expect(after(argv, '--total-executor-cores')).toEqual(['3']);
    expect(argv.slice(-4)).toEqual([APP.main, 'a b', '--class', "it's $(id)"]);
    expect(after(argv, '--conf')).toEqual([
      'spark.driver.host=10.0.0.1',
      'spark.io.compression.codec=lzf',
      'spark.ui.showConsoleProgress=false',
      'spark.extraListeners=fams.streaming.ProgramListener,fams.streaming.LostCores',
    ]);
    expect(after(argv, '-cp')).toEqual([`${APP.runDir}:/home/fams/.fams-ops/fams/jobs/fams-jobs.jar:/home/fams/spark-1.3.1/lib/*`]);
    expect(argv).toContain('-Dspark.ui.port=5001');
    expect(command({}, 'spark-worker').argv).toContain('-Dspark.ui.port=4041');
  });

  it('passes --add-opens on the command line, except on Java 8', () => {
    const { argv, environment } = command();
    expect(argv).toContain('--add-opens=java.base/java.lang=ALL-UNNAMED');
    expect(argv).toContain('-Xmx600m');
    expect(environment).toMatchObject({ SPARK_LOCAL_IP: '10.0.0.1', JAVA_HOME: JAVA_17.home });
    expect(environment).not.toHaveProperty('JDK_JAVA_OPTIONS');
    expect(command({}, 'calculator', JAVA_8).argv.filter((arg) => arg.startsWith('--add-opens'))).toEqual([]);
  });

  it("lets the user's properties override the defaults, and passes driver JVM options to the JVM", () => {
    const { argv } = command({
      'spark.ui.port': '0',
      'spark.io.compression.codec': 'snappy',
      'spark.extraListeners': 'a.Mine',
      'spark.driver.extraJavaOptions': '-XX:+UseSerialGC -Dtold="so and so"',
      'spark.driver.extraClassPath': '/opt/more.jar',
    });
    const main = argv.indexOf('fams.streaming.SubmittedProgram');
    expect(argv.slice(0, main)).toEqual(expect.arrayContaining(['-XX:+UseSerialGC', '-Dtold=so and so']));
    expect(after(argv, '-cp')[0]?.endsWith(':/opt/more.jar')).toBe(true);
    expect(after(argv, '--conf')).not.toContain('spark.io.compression.codec=lzf');
    expect(after(argv, '--conf')).toEqual(
      expect.arrayContaining(['spark.ui.port=0', 'spark.extraListeners=fams.streaming.ProgramListener,fams.streaming.LostCores,a.Mine']),
    );
  });

  it('runs a script through the wrapper, extends lists with --conf, and keeps secrets off the command line', () => {
    const cluster = resolved();
    const [instance] = instancesOf(cluster, 'calculator');
    if (instance === undefined) throw new Error('no instance');
    const { argv, environment } = sparkDriverCommand(instance, cluster, {
      ...APP,
      main: '/run/job.py',
      mainClass: null,
      arguments: [],
      jars: ['/run/packages/a.jar', '/run/packages/b.jar'],
      conf: new Map([['spark.plugins', 'a.Mine']]),
      settings: { properties: { 'spark.plugins': 'a.Ours' }, secretProperties: { 'spark.secret': 'hunter=2' }, environment: {} },
    });
    expect(argv.slice(-2)).toEqual([`${APP.runDir}/driver.py`, '/run/job.py']);
    expect(argv).not.toContain('--class');
    expect(after(argv, '--conf')).toContain('spark.plugins=a.Ours,a.Mine');
    expect(after(argv, '-cp')[0]).toMatch(/lib\/\*:\/run\/packages\/\*$/);
    expect(after(argv, '--jars')[0]).toMatch(/fams-jobs.jar,\/run\/packages\/a.jar,\/run\/packages\/b.jar$/);
    expect(argv.join(' ')).not.toContain('hunter');
    expect(environment).toMatchObject({ FAMS_OPS_SECRET_PROPERTY_0: 'spark.secret=hunter=2' });
  });

  it.each([
    ['', []],
    ['  -a   -b ', ['-a', '-b']],
    [`-Da="x y" -Db='it is' -Dc=a\\ b`, ['-Da=x y', '-Db=it is', '-Dc=a b']],
    [String.raw`-Dq="say \"hi\"" *`, ['-Dq=say "hi"', '*']],
  ])('splits %j as Spark does', (text, args) => {
    expect(splitJavaOptions(text)).toEqual(args);
  });
});
