import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import { AppError } from '../errors/app-error.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { SubmitResult } from '../features/applications/flows/submit.js';
import type { ScriptOutputChunk } from '../model/session.js';
import { forwardProcessOutput, printNote } from '../views/terminal/terminal.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Submit extends BaseCommand<typeof Submit, SubmitResult> {
  static override summary = 'Run your own Spark application on the cluster';
  static override description =
    "Uploads a jar, or a PySpark script with the modules that it imports, and runs the driver on a Spark host, with Spark's Kafka connector on the classpath of the driver and executors. If no host has a Spark role, the application runs in one JVM on a provisioned host. Streams the driver's output; Ctrl-C stops the application. The arguments after -- are passed to the application unchanged.";
  static override examples = [
    example('app.jar --class com.example.Top -- 192.168.1.1:2181 2', 'Pass two arguments and use all free cores'),
    example('app.jar --class com.example.Top --cores 2 --conf spark.streaming.blockInterval=100', 'Use two cores and set a Spark property'),
    example(
      'job.py --user etl --requirements requirements.txt -- orders',
      'Run a PySpark script with its dependencies and the ACLs of a user',
    ),
  ];
  static override strict = false;
  static override usage = 'FILE [--class CLASS] [FLAGS] [-- ARGUMENT...]';
  static override args = {
    file: Args.string({ required: true, description: 'Local path of the application jar, or of a Python script (Spark 4).' }),
  };
  static override flags = {
    class: Flags.string({ helpValue: 'CLASS', summary: 'Main class of the application. Required for a jar.' }),
    user: Flags.string({
      helpValue: 'NAME',
      summary: 'Give the application the ACLs of this user, through the FAMS_OPS_KAFKA_* variables.',
    }),
    packages: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: 'GROUP:ARTIFACT:VERSION',
      summary: 'Maven packages to put on the class path, separated by commas. Can be repeated.',
    }),
    requirements: Flags.string({ helpValue: 'FILE', summary: "pip's requirements file for a Python script." }),
    files: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: 'PATH',
      summary: 'Files or directories to put beside a Python script, separated by commas. Can be repeated.',
    }),
    python: Flags.string({ helpValue: 'PATH', summary: 'Python interpreter on the hosts. Default: python3.' }),
    on: Flags.string({
      helpValue: 'HOST',
      summary:
        'Host to run the driver on. Default: a host with the calculator role, or else another Spark host. Without Spark roles, the first host.',
    }),
    cores: Flags.integer({
      min: 1,
      helpValue: 'N',
      summary: 'Total number of executor cores. Default: all free cores, or 2 without Spark roles.',
    }),
    'driver-memory': Flags.string({ default: '512m', helpValue: 'SIZE', summary: 'Heap size of the driver.' }),
    'executor-memory': Flags.string({ default: '512m', helpValue: 'SIZE', summary: 'Heap size of each executor.' }),
    name: Flags.string({
      helpValue: 'NAME',
      summary: 'Application name, unless the application sets one. Default: the name of the class or script.',
    }),
    conf: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: 'KEY=VALUE',
      summary: 'Set a Spark property. Can be repeated.',
    }),
  };

  protected override async act({ flags, argv, json }: CommandInput<typeof Submit>, flow: FlowOptions): Promise<Outcome<SubmitResult>> {
    const [file, ...rest] = argv;
    if (file === undefined) throw new AppError('USAGE', 'No jar or script given.', { todo: ['Run "fams-ops submit --help" for usage.'] });
    const { submit } = await import('../features/applications/flows/submit.js');
    return submit({
      ...flow,
      file,
      mainClass: flags.class ?? null,
      user: flags.user ?? null,
      packages: flags.packages ?? [],
      requirements: flags.requirements ?? null,
      files: flags.files ?? [],
      python: flags.python ?? null,
      arguments: rest,
      on: flags.on ?? null,
      cores: flags.cores ?? null,
      driverMemory: flags['driver-memory'],
      executorMemory: flags['executor-memory'],
      name: flags.name ?? null,
      conf: flags.conf ?? [],
      // With --json, stdout is reserved for the JSON document, which includes the tail of the driver's output.
      onOutput: ({ stream, bytes }: ScriptOutputChunk) =>
        json && stream === 'stdout' ? Promise.resolve() : forwardProcessOutput(stream, bytes),
    });
  }

  /** The driver's output has already been streamed, and stdout is reserved for it. */
  protected override print(outcome: Outcome<SubmitResult>, quiet: boolean): void {
    const { host, mainClass, failure } = outcome.result;
    if (failure !== null) printNote(`fams-ops: ${mainClass} failed on ${host}: ${failure}`);
    if (this.jsonEnabled()) super.print(outcome, quiet);
  }

  protected override show(): string {
    return '';
  }
}
