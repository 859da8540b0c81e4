import * as Flags from '@oclif/core/flags';
import { AppError } from '../errors/app-error.js';
import type { FlowOptions, Outcome } from '../run/options.js';
import type { HealthCheckCatalog, VerifyOutcome, VerifyOptions, VerifyResult } from '../flows/verify.js';
import type { WatchResult } from '../flows/watch.js';
import { formatCheckList, formatCheckExplanations } from '../views/check-list.js';
import { jsonResultEnvelope } from '../views/envelope.js';
import { errorToNagiosOutput, toNagiosOutput } from '../views/nagios.js';
import { formatFailedRunMetrics, prometheusText } from '../views/prometheus.js';
import { createTerminalScreen } from '../views/terminal/screen.js';
import { printResult } from '../views/terminal/terminal.js';
import { replaceFile } from '../util/replace-file.js';
import { verifyText } from '../views/verdict.js';
import { createVerifyWatchRenderer } from '../views/watch.js';
import { BaseCommand, toReportedError, example, type CommandInput } from '../cli/base-command.js';
import { commaSeparated, nonDefaultInventoryPath, withDefaultFlagValue } from '../cli/flags.js';
import { interruptState } from '../cli/signals.js';

const FORMATS = ['nagios', 'prometheus'] as const;
const WATCH_INTERVAL_S = 10;
const MODES = ['list', 'explain', 'format', 'watch'];
const otherModes = (mode: string): string[] => MODES.filter((other) => other !== mode);

export default class Verify extends BaseCommand<typeof Verify, VerifyResult | HealthCheckCatalog> {
  static override summary = 'Check cluster health and suggest fixes';
  static override description =
    'Exits with 0 if the cluster is healthy, 3 if it is degraded or a check is inconclusive, 1 if a finding is critical, and 4 if no host is reachable. Your data is not modified: test records go to a dedicated topic and expire after ten minutes.';
  static override examples = [
    example('', 'Run the checks, including the console client round trip'),
    example('--fast', 'Skip checks that start a JVM (takes a second or two)'),
    example('--only kafka,host.disk', 'Run selected checks'),
    example('--explain kafka.isr', 'Explain a check and how to skip it'),
    example('--fast --format nagios', 'Run as a Nagios plugin'),
    example('--compare orders', 'Compare a whole topic with its copy on the standby'),
    example('--watch 5', 'Repeat every five seconds'),
  ];
  static override flags = {
    only: Flags.string({
      helpValue: 'ID,',
      ...commaSeparated,
      summary: 'Run only these checks. A prefix such as "kafka" selects kafka.*.',
    }),
    skip: Flags.string({ helpValue: 'ID,', ...commaSeparated, summary: 'Skip these checks.' }),
    fast: Flags.boolean({ summary: 'Skip the checks that start a JVM.' }),
    topic: Flags.string({ helpValue: 'NAME', summary: 'Use this topic for the console client round trip instead of the probe topic.' }),
    compare: Flags.string({
      helpValue: '[TOPIC,]',
      ...commaSeparated,
      exclusive: ['list', 'explain', 'watch', 'skip'],
      summary: 'Compare mirrored topics record by record on the primary and the standby (default: all), and run the mirror checks.',
    }),
    all: Flags.boolean({ summary: 'Also show findings that are ok.' }),
    list: Flags.boolean({ exclusive: otherModes('list'), summary: 'List the available checks. Needs no inventory or connection.' }),
    explain: Flags.string({ helpValue: 'ID', exclusive: otherModes('explain'), summary: 'Explain a check, or a group such as kafka.*.' }),
    format: Flags.option({
      options: FORMATS,
      helpValue: FORMATS.join('|'),
      exclusive: [...otherModes('format'), 'json'],
      summary: 'Print the result for a monitoring system.',
    })(),
    output: Flags.string({
      helpValue: 'FILE',
      dependsOn: ['format'],
      summary: 'Write the metrics to this file, replacing it. Requires --format prometheus.',
    }),
    watch: Flags.integer({
      helpValue: '[SECONDS]',
      min: 1,
      max: 86_400,
      exclusive: otherModes('watch'),
      summary: `Repeat the fast checks at this interval (default ${WATCH_INTERVAL_S}) until Ctrl-C.`,
    }),
  };

  private clusterName = '';
  private showAll = false;
  private explaining = false;
  private inventory: string | null = null;
  private printed = false;
  private writeMetrics: ((text: string) => Promise<void>) | null = null;

  override run(): Promise<VerifyResult | HealthCheckCatalog> {
    this.argv = withDefaultFlagValue(this.argv, '--watch', String(WATCH_INTERVAL_S), /^[\d.-]+$/);
    this.argv = withDefaultFlagValue(this.argv, '--compare', '*', /^[^-]/);
    return super.run();
  }

  protected override async act(
    { flags, json }: CommandInput<typeof Verify>,
    flow: FlowOptions,
  ): Promise<Outcome<VerifyResult | WatchResult | HealthCheckCatalog>> {
    const { listChecks, verify } = await import('../flows/verify.js');
    this.showAll = flags.all;
    this.explaining = flags.explain !== undefined;
    this.inventory = nonDefaultInventoryPath(flags.inventory);
    if (flags.list || flags.explain !== undefined) return listChecks(flags.explain ?? null);
    const { fast, topic = null } = flags;
    const compare = flags.compare && { compare: trimmed(flags.compare), only: [...trimmed(flags.only), 'mirror'] };
    const options = { ...flow, fast, topic, only: trimmed(flags.only), skip: trimmed(flags.skip), ...compare };
    if (flags.watch !== undefined) return this.watch({ ...options, fast: true }, flags.watch, json);
    if (flags.format === 'prometheus') this.writeMetrics = (text) => writeOutput(text, flags.output);
    else if (flags.output !== undefined)
      throw new AppError('USAGE', '--output requires --format prometheus.', { todo: ['Remove --output, or use --format prometheus.'] });
    return this.printForMonitoring(await verify(options), flags.format);
  }

  /** Prints the result for a monitoring system, if requested. These formats have their own exit codes. */
  private async printForMonitoring(outcome: VerifyOutcome, format: (typeof FORMATS)[number] | undefined): Promise<Outcome<VerifyResult>> {
    if (format === undefined) return outcome;
    this.printed = true;
    if (format === 'nagios') {
      const { text, exitCode } = toNagiosOutput(outcome);
      printResult(text);
      return { ...outcome, exitCode };
    }
    await this.writeMetrics?.(prometheusText(outcome, this.config.version));
    return { ...outcome, exitCode: 0 };
  }

  /** Redraws in place on a terminal, otherwise prints one JSON document per line. Exits with the code of the last poll, not 130. */
  private async watch(options: VerifyOptions, intervalS: number, json: boolean): Promise<Outcome<WatchResult>> {
    interruptState.markReadOnly();
    const { watch } = await import('../flows/watch.js');
    const terminal = json ? null : createTerminalScreen(options.env);
    const renderFrame = createVerifyWatchRenderer({ intervalS, showAll: this.showAll, inventory: this.inventory });
    this.printed = true;
    const onPoll = ({ cluster, ok, result }: Outcome<WatchResult>): void => {
      if (terminal === null) printResult(JSON.stringify(jsonResultEnvelope({ command: 'verify', cluster }, ok, result)));
      else terminal.show(renderFrame(cluster ?? '', result, terminal));
    };
    return watch({ ...options, everyMs: intervalS * 1000, onPoll });
  }

  protected override readonly resultIsErrors = true;

  protected override print(outcome: Outcome<VerifyResult | HealthCheckCatalog>, quiet: boolean): void {
    this.clusterName = outcome.cluster ?? '';
    if (!this.printed) super.print(outcome, quiet);
  }

  protected override show(result: VerifyResult | HealthCheckCatalog): string {
    if ('sentence' in result) return verifyText(this.clusterName, result, this.showAll, { inventory: this.inventory });
    return this.explaining ? formatCheckExplanations(result.checks) : formatCheckList(result.checks);
  }

  protected override async catch(thrown: Error): Promise<void> {
    const error = toReportedError(thrown);
    if (rawFlagValue(this.argv, '--format') === 'nagios') {
      const { text, exitCode } = errorToNagiosOutput(error);
      printResult(text);
      process.exitCode = exitCode;
      return;
    }
    if (rawFlagValue(this.argv, '--watch') !== undefined && this.jsonEnabled()) {
      this.printErrorAsJsonLine(error);
      return;
    }
    // Write the failure metrics, unless writing them is what failed or the user interrupted the run.
    if (error.code !== 'INTERRUPTED' && error.code !== 'COMMAND_FAILED')
      await this.writeMetrics?.(formatFailedRunMetrics(null, new Date(), this.config.version)).catch(() => undefined);
    return super.catch(thrown);
  }
}

async function writeOutput(text: string, file: string | undefined): Promise<void> {
  if (file === undefined) printResult(text);
  else await replaceFile(file, text);
}

const trimmed = (names: readonly string[] = []): readonly string[] => names.map((name) => name.trim());

/** Reads a flag's value from raw argv, which also works when parsing failed. */
function rawFlagValue(argv: readonly string[], flag: string): string | undefined {
  const at = argv.findIndex((arg) => arg === flag || arg.startsWith(`${flag}=`));
  if (at === -1) return undefined;
  return argv[at] === flag ? argv[at + 1] : argv[at]?.slice(flag.length + 1);
}
