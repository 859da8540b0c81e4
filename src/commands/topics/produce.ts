import { Args, Flags } from '@oclif/core';
import { BaseCommand, example, type CommandInput } from '../../cli/base-command.js';
import { pluralize } from '../../util/text.js';
import type { FlowOptions, Outcome } from '../../run/options.js';
import { parseHeaderFlag } from '../../flows/topics/produce/input.js';
import type { ProduceResult } from '../../flows/topics/produce.js';

export default class TopicsProduce extends BaseCommand<typeof TopicsProduce, ProduceResult> {
  static override summary = 'Write lines to a topic';
  static override description =
    "Writes one record per line with acks=all, and reports how many were acknowledged. A record with a key goes to the same partition as with Kafka's Java producer. After a failure, the error says which lines are stored and how to resume.";
  static override examples = [
    { command: 'echo hello | <%= config.bin %> <%= command.id %> orders', description: 'Write one record' },
    example('orders orders.txt --key-separator :', 'Write KEY:VALUE lines from a file'),
    example('orders saved.jsonl --input json', 'Write the output of "topics tail --json"'),
  ];
  static override args = {
    topic: Args.string({ required: true, ignoreStdin: true, description: 'Topic name, as listed by "fams-ops topics".' }),
    file: Args.string({ ignoreStdin: true, description: 'File to read. Default: standard input.' }),
  };
  static override flags = {
    'key-separator': Flags.string({ helpValue: 'TEXT', summary: 'Use the text before this separator as the key. \\t is a tab.' }),
    header: Flags.string({
      multiple: true,
      multipleNonGreedy: true,
      helpValue: 'KEY=VALUE',
      summary: 'Add this header to every record (Kafka 4). Can be repeated.',
    }),
    partition: Flags.integer({ min: 0, helpValue: 'N', summary: 'Write all records to this partition.' }),
    lines: Flags.string({
      helpValue: 'RANGES',
      summary: 'Write only these lines, such as 3,7-9,20-. @FILE reads the ranges from a file.',
    }),
    input: Flags.string({
      options: ['text', 'json'],
      helpValue: 'text|json',
      exclusive: ['key-separator'],
      summary: 'Format of the lines. json is the format of "topics tail --json". Default: text.',
    }),
  };

  protected override async act({ flags, args }: CommandInput<typeof TopicsProduce>, flow: FlowOptions): Promise<Outcome<ProduceResult>> {
    const { produceToTopic } = await import('../../flows/topics/produce.js');
    return produceToTopic({
      ...flow,
      topic: args.topic,
      file: args.file === undefined || args.file === '-' ? null : args.file,
      keySeparator: flags['key-separator']?.replaceAll('\\t', '\t') ?? null,
      headers: (flags.header ?? []).map(parseHeaderFlag),
      partition: flags.partition ?? null,
      lines: flags.lines ?? null,
      json: flags.input === 'json',
    });
  }

  protected override show({ topic, acknowledged }: ProduceResult): string {
    return `Wrote ${pluralize(acknowledged, 'record')} to ${topic}; all were acknowledged.`;
  }
}
