import { createReadStream } from 'node:fs';
import { access, constants, stat } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import * as Args from '@oclif/core/args';
import * as Flags from '@oclif/core/flags';
import { AppError, errorReasonOf } from '../errors/app-error.js';
import type { FeedResult } from '../features/streaming/flows/feed.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { ScriptOutputChunk } from '../model/session.js';
import { formatFeedResult } from '../features/streaming/views/feed.js';
import { forwardProcessOutput } from '../views/terminal/terminal.js';
import { BaseCommand, example, type CommandInput } from '../cli/base-command.js';

export default class Feed extends BaseCommand<typeof Feed, FeedResult> {
  static override summary = "Send page-view events from a file to the producer's topic";
  static override description =
    'Reads one event per line from a local file or standard input and produces them with acks=all from a host with the producer role. The lines have one of streaming.calculator.formats, such as an access log. The file can also be a CSV export with the columns page, clicks, minutes and like, and can be gzip-compressed. The producer service can be running or stopped. Asks before it mixes the events with the samples of that service. Malformed lines are reported and skipped. Exits with 3 if lines were skipped, and 1 if records may not have been delivered.';
  static override examples = [
    example('events.txt', 'Send a file as fast as possible'),
    example('--plan access.log', 'Show what the rules would count, and send nothing'),
    example('views.csv', 'Send a CSV export'),
    { command: 'tail -F access.events | <%= config.bin %> <%= command.id %> - --rate 1000', description: 'Stream new lines until Ctrl-C' },
  ];
  static override args = {
    file: Args.string({
      required: true,
      description: 'File with lines such as `page37|5|1.51|-1`, CSV, an access log or JSON events. Use `-` for standard input.',
    }),
  };
  static override flags = {
    plan: Flags.boolean({ default: false, summary: "Show what the inventory's rules would count, and send nothing.", exclusive: ['rate'] }),
    rate: Flags.integer({ min: 1, max: 10_000_000, helpValue: 'N', summary: 'Maximum number of lines to send per second.' }),
    on: Flags.string({ helpValue: 'HOST', summary: 'Host to send from. Default: the first host with the producer role.' }),
  };

  protected override async act({ flags, args }: CommandInput<typeof Feed>, flow: FlowOptions): Promise<Outcome<FeedResult>> {
    const source = await openSource(args.file);
    const { feed } = await import('../features/streaming/flows/feed.js');
    const onDiagnostics = ({ bytes }: ScriptOutputChunk): Promise<void> =>
      flags.quiet ? Promise.resolve() : forwardProcessOutput('stderr', bytes);
    return feed({ ...flow, source, isPlan: flags.plan, perSecond: flags.rate ?? null, on: flags.on ?? null, onDiagnostics });
  }

  protected override readonly resultIsErrors = true;

  protected override readonly show = formatFeedResult;
}

/** @throws AppError USAGE if the file is unreadable, before any prompt or connection */
async function openSource(file: string): Promise<Readable> {
  if (file === '-') return process.stdin;
  try {
    await access(file, constants.R_OK);
    if ((await stat(file)).isDirectory()) throw new Error('it is a directory');
  } catch (error) {
    const todo = ['Pass a readable file, or - for standard input.'];
    throw new AppError('USAGE', `Cannot read the events file: ${errorReasonOf(error)}.`, { where: { file }, todo });
  }
  return createReadStream(file, { highWaterMark: 1 << 18 });
}
