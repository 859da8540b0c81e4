import type { Command } from '@oclif/core/command';
import { CommandHelp } from '@oclif/core/help';
import { COMMANDS_WITH_LIMIT } from './help-groups.js';

type UsageSource = Pick<Command.Loadable, 'args' | 'flags' | 'strict' | 'usage'>;

/** Returns the usage lines without the command name. Also used to generate docs/reference/commands.md. */
export function commandUsageLines({ usage, args, flags, strict }: UsageSource): readonly string[] {
  if (usage !== undefined) return [usage].flat();
  const argTexts = Object.values(args).map(({ name, required }) => {
    const text = `${name.toUpperCase()}${strict === false ? '...' : ''}`;
    return required ? text : `[${text}]`;
  });
  const requiredFlags = Object.entries(flags).flatMap(([name, flag]) =>
    flag.required && flag.type === 'option' ? [`--${name} ${flag.helpValue?.toString() ?? ''}`] : [],
  );
  return [[...argTexts, ...requiredFlags, '[FLAGS]'].join(' ')];
}

export class GlobalFlagsLastHelp extends CommandHelp {
  protected override defaultUsage(): string {
    return commandUsageLines(this.command).join('\n');
  }

  /** Omits the summary, which is already printed at the top. */
  protected override description(): string | undefined {
    const { description } = this.command;
    return description === undefined ? undefined : this.wrap(description);
  }

  protected override sections(): ReturnType<CommandHelp['sections']> {
    const order = ['DESCRIPTION', 'USAGE', 'ARGUMENTS', 'FLAGS', 'EXAMPLES'];
    const sections = super.sections();
    const flags = sections.find(({ header }) => header === 'FLAGS');
    const ordered = order.flatMap((name) => sections.filter(({ header }) => header === name));
    if (flags === undefined) return ordered;
    const applies = (name: string): boolean => name !== 'limit' || COMMANDS_WITH_LIMIT.includes(this.command.id);
    const flagsGenerator = (global: boolean) => (input: Parameters<typeof flags.generate>[0], header: string) =>
      flags.generate(
        { ...input, flags: input.flags.filter(({ name, helpGroup }) => applies(name) && (helpGroup === 'GLOBAL') === global) },
        header,
      );
    return [
      ...ordered.map((section) => (section === flags ? { ...flags, generate: flagsGenerator(false) } : section)),
      { ...flags, generate: flagsGenerator(true) },
    ];
  }
}
