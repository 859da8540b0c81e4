// Runs the assembled Spark bundle manually: a master, a worker and an application, on loopback.
// @module-tag mvn
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { spark13JavaOptions } from '../../src/features/streaming/spark/1.3/generation.js';
import { condaForgeAvailable, condaJdk } from '../support/bed/conda-forge.js';
import { freePort } from '../support/runner/ports.js';
import { compileApplication, unpackSpark } from '../support/clients/spark-applications.js';
import { waitUntil } from '../support/runner/wait-until.js';

const HOST = '127.0.0.1';
const APPLICATION = `
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

public class SumOfSquares {
  public static void main(String[] args) {
    JavaSparkContext spark = new JavaSparkContext(new SparkConf().setAppName("squares"));
    List<Integer> numbers = new ArrayList<>();
    for (int i = 1; i <= 1000; i++) numbers.add(i);
    long sum = spark.parallelize(numbers, 4).map(n -> (long) n * n).reduce(Long::sum);
    String jar = args[1];
    boolean ours = spark.parallelize(numbers, 1).map(n -> System.getProperty("java.class.path").contains(jar)).first();
    boolean small = Runtime.getRuntime().maxMemory() < 400L << 20;
    System.out.println(sum + "|" + args[0] + "|" + System.getProperty("told") + "|" + small + "|" + ours);
    spark.stop();
  }
}
`;

/** Without the agent of fams-ops, the Hadoop client of Spark 1.3.1 does not run on Java 25. */
const JAVA = 17;
const available = condaForgeAvailable();

/** Unpacks the bundle into a temporary directory. */
async function unpackBundle(): Promise<{ readonly root: string; readonly home: string }> {
  const root = mkdtempSync(join(tmpdir(), 'fams-ops-spark-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true, maxRetries: 10, retryDelay: 200 }));
  return { root, home: await unpackSpark(root) };
}

async function killChild(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = new Promise((resolve) => child.once('exit', resolve));
  child.kill('SIGKILL');
  await exit;
}

it('starts a master and a worker, and a submitted application computes the correct result', async ({ skip }) => {
  skip(!available.ok, available.ok ? '' : available.reason);
  const javaHome = await condaJdk(JAVA);
  const { root, home } = await unpackBundle();
  const env = {
    PATH: process.env['PATH'],
    HOME: root,
    JAVA_HOME: javaHome,
    SPARK_HOME: '/nowhere',
    SPARK_LOCAL_IP: HOST,
    SPARK_PUBLIC_DNS: HOST,
    SPARK_LOCAL_DIRS: join(root, 'local'),
    JDK_JAVA_OPTIONS: spark13JavaOptions({ home: javaHome, major: JAVA, version: String(JAVA) }) ?? '',
  };
  const [port, web, workerPort, workerWeb] = await Promise.all(Array.from({ length: 4 }, () => freePort(HOST)));
  const url = `spark://${HOST}:${String(port)}`;
  const log = join(root, 'daemons.log');
  const daemon = (options: readonly string[], name: string, ...args: readonly unknown[]): void => {
    const argv = ['-Xmx256m', ...options, `org.apache.spark.deploy.${name}`, ...args.map(String)];
    const child = spawn(join(home, 'bin/spark-class'), argv, {
      env,
      cwd: root,
      stdio: ['ignore', openSync(log, 'a'), openSync(log, 'a')],
    });
    onTestFinished(() => killChild(child));
  };
  daemon(['-Dspark.master.rest.enabled=false'], 'master.Master', '--ip', HOST, '--port', port, '--webui-port', web);
  const worker = ['--ip', HOST, '--port', workerPort, '--webui-port', workerWeb, '-c', 1, '-m', '512M', '-d', join(root, 'work'), url];
  daemon([], 'worker.Worker', ...worker);
  const jar = compileApplication(root, home, { SumOfSquares: APPLICATION });
  await waitUntil('a master with a worker', 45_000, async () => {
    const page = await (await fetch(`http://${HOST}:${String(web)}/json/`)).text();
    const { status, workers } = JSON.parse(page) as { status: string; workers: readonly { state: string }[] };
    return (status === 'ALIVE' && workers.length === 1 && workers[0]?.state === 'ALIVE') || `${page}\n${readFileSync(log, 'utf8')}`;
  });

  const conf = ['spark.ui.enabled=false', `spark.driver.host=${HOST}`].flatMap((one) => ['--conf', one]);
  const memory = ['--driver-memory', '300m', '--executor-memory', '256m', '--total-executor-cores', '1'];
  const driverOptions = ['--driver-java-options', '-Dtold=so -Dmore=*'];
  const submitFlags = ['--master', url, '--class', 'SumOfSquares', ...memory, ...driverOptions, ...conf];
  const args = [jar, "what's *", `${home}/lib/spark-core_2.10-1.3.1.jar`];
  const submitted = spawnSync(join(home, 'bin/spark-submit'), [...submitFlags, ...args], {
    env,
    cwd: root,
    encoding: 'utf8',
    timeout: 180_000,
  });
  const daemonLog = (): string => readFileSync(log, 'utf8');
  // Stdout contains only the application's output, because Spark logs to stderr.
  expect(submitted.stdout, `${submitted.stderr}\n${daemonLog()}`).toBe("333833500|what's *|so|true|true\n");
  expect(submitted.status).toBe(0);
});
