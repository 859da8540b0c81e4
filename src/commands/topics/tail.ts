import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import type { FlowOptions, Outcome } from '../../run/options.js';
import type { TopicTailResult } from '../../flows/topics/tail.js';
import { printResult } from '../../views/terminal/terminal.js';
import { formatRecordAsJson, formatRecordAsLine } from '../../views/topics/record.js';
import { BaseCommand, toReportedError, example, type CommandInput } from '../../cli/base-command.js';
import { commaSeparated } from '../../cli/flags.js';
import { interruptState } from '../../cli/signals.js';

export default class TopicsTail extends BaseCommand<typeof TopicsTail, TopicTailResult> {
  static override summary = 'Print the latest records of a topic';
  static override description =
    'Each line shows partition/offset, the key if any, the value, and the headers in brackets. Like a read_committed consumer, it skips aborted transactions and stops at an open one. It stops at the end offsets taken at startup, unless --follow is given. No offsets are committed, so consumers are not affected. With --json, prints each record in full as one object per line, with binary data as {"base64": "..."}. Exits with 3 if a partition, a record or the schema registry cannot be read.';
  static override examples = [
    example('page-views', 'Print the last ten records of each partition'),
    example('page-views --grep page37 -n 5', 'Print the last five records that contain "page37"'),
    example('page-views --from 09:00 --json', 'Print all records since 09:00 as JSON'),
  ];
  static override args = { topic: Args.string({ required: true, description: 'Topic name, as listed by "fams-ops topics".' }) };
  static override flags = {
    from: Flags.string({
      char: 'o',
      aliases: ['offset'],
      helpValue: 'POSITION',
      summary: 'Start position: earliest, latest, an offset, a distance from the end (-100), or a time (09:00, 2026-12-24T09:00, -2h).',
    }),
    count: Flags.integer({
      char: 'n',
      aliases: ['tail', 'lines', 'num'],
      min: 1,
      max: 100_000,
      helpValue: 'N',
      summary: 'Number of records per partition (default 10, or all with --from). With --grep, the total number of matches.',
    }),
    partition: Flags.string({
      char: 'p',
      aliases: ['partitions'],
      ...commaSeparated,
      helpValue: 'N,',
      summary: 'Read only these partitions.',
    }),
    grep: Flags.string({ helpValue: 'TEXT', summary: 'Print only records whose key, value or headers contain this text.' }),
    follow: Flags.boolean({ char: 'f', summary: 'Stream new records until Ctrl-C.' }),
    'schema-registry': Flags.string({
      helpValue: 'URL',
      summary:
        'Decode Avro, Protobuf and JSON Schema records with this registry. The password of https://USER@HOST is in FAMS_OPS_SCHEMA_REGISTRY_PASSWORD.',
    }),
    'schema-registry-ca': Flags.string({ helpValue: 'FILE', summary: "PEM file with the CA of the registry's certificate." }),
    raw: Flags.boolean({
      exclusive: ['schema-registry', 'schema-registry-ca'],
      summary: "Do not decode with the inventory's schemaRegistry.",
    }),
    // Accepted for compatibility with kcat. Exiting at the end is already the default.
    exit: Flags.boolean({ char: 'e', hidden: true }),
  };

  override run(): Promise<TopicTailResult> {
    // -J is kcat's flag for JSON output.
    this.argv = this.argv.map((arg) => (arg === '-J' ? '--json' : arg));
    return super.run();
  }

  protected override async act(
    { flags, args, json }: CommandInput<typeof TopicsTail>,
    flow: FlowOptions,
  ): Promise<Outcome<TopicTailResult>> {
    interruptState.markReadOnly();
    const { tail } = await import('../../flows/topics/tail.js');
    return tail({
      ...flow,
      topic: args.topic,
      from: flags.from ?? null,
      count: flags.count ?? null,
      partitions: (flags.partition ?? []).map(Number),
      grep: flags.grep ?? null,
      follow: flags.follow,
      schemaRegistry: flags['schema-registry'],
      schemaRegistryCa: flags['schema-registry-ca'],
      raw: flags.raw,
      lineOf: json ? formatRecordAsJson : formatRecordAsLine,
      onLine: printResult,
    });
  }

  /** Does nothing: the records were printed as they arrived. */
  protected override print(): void {
    return;
  }

  protected override show(): string {
    return '';
  }

  /** Prints a JSON error on a single line, like the records. */
  protected override async catch(thrown: Error): Promise<void> {
    if (!this.jsonEnabled()) return super.catch(thrown);
    this.printErrorAsJsonLine(toReportedError(thrown));
  }
}
