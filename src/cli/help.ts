import { fileURLToPath } from 'node:url';
import type { Interfaces } from '@oclif/core';
import type { Command } from '@oclif/core/command';
import { Help } from '@oclif/core/help';
import { packageFileUrl } from '../util/package-files.js';
import { GlobalFlagsLastHelp } from './command-help.js';
import { HELP_COMMAND_GROUPS } from './help-groups.js';

const EXAMPLES = [
  ['Create a Kafka 4 cluster on three hosts', 'init --kafka 4 192.168.1.{1,2,3} && fams-ops provision'],
  ['Apply an edit of the inventory', 'plan && fams-ops provision'],
  ['Start the example Spark job and watch its ranking', 'launch && fams-ops hot'],
  ['Diagnose problems and get suggested fixes', 'verify'],
  ['Replace a lost host', 'replace 192.168.1.3 --with 192.168.1.9'],
] as const;

export default class GroupedCommandsHelp extends Help {
  protected override CommandHelpClass = GlobalFlagsLastHelp;

  /** oclif calls a command with subcommands a topic, and would list it a second time under that heading. */
  protected override get sortedTopics(): Interfaces.Topic[] {
    return [];
  }

  override formatRoot(): string {
    const description: unknown = this.config.pjson['description'];
    return typeof description === 'string' ? description : this.config.bin;
  }

  protected override formatCommands(all: Command.Loadable[]): string {
    const { bin } = this.config;
    // Subcommands are listed below the help of their parent.
    if (all.every(({ id }) => id.includes(':')))
      return this.section('COMMANDS', this.list(all.map((command) => [command.id.replaceAll(':', ' '), this.summaryOf(command)])));
    const summaries = new Map(all.map((command) => [command.id, this.summaryOf(command)]));
    const grouped = HELP_COMMAND_GROUPS.flatMap(({ commands }) => commands);
    const others = [...summaries.keys()].filter((id) => !grouped.includes(id));
    const sections = [...HELP_COMMAND_GROUPS, { title: 'Other commands', commands: others }].map(({ title, commands }) =>
      this.section(title.toUpperCase(), this.list(commands.map((id) => [id, summaries.get(id)]))),
    );
    const examples = EXAMPLES.map(([purpose, command]) => `${purpose}\n  $ ${bin} ${command}`).join('\n');
    const learnMore = [
      `Run "${bin} COMMAND --help" for the usage, flags and examples of a command.`,
      `Tutorial: ${fileURLToPath(packageFileUrl('docs/tutorial.md'))}`,
      `Documentation: ${fileURLToPath(packageFileUrl('docs/'))}`,
    ];
    return [...sections, this.section('EXAMPLES', examples), this.section('LEARN MORE', learnMore.join('\n'))].join('\n\n');
  }

  /** Bypasses oclif's template compilation for summaries that are plain text. */
  private summaryOf(command: Command.Loadable): string | undefined {
    return command.summary?.includes('<%') === false ? command.summary : this.summary(command);
  }

  /** Pads all lists to the same width, so that the summaries line up across sections. */
  private list(rows: readonly (readonly [string, string | undefined])[]): string {
    const width = Math.max(
      ...[...HELP_COMMAND_GROUPS.flatMap(({ commands }) => commands), ...rows.map(([id]) => id)].map((id) => id.length),
    );
    return rows.map(([id, summary = '']) => this.indent(`${id.padEnd(width)}  ${summary}`, 0)).join('\n');
  }
}
