// Ties a test to a manual page: the test takes its commands from the page, so it fails when they no longer work or no longer appear.
import { readFileSync } from 'node:fs';

/** The code blocks of a page, or of its section with this second-level heading. Those in a list lose their indentation. */
export function manualBlocks(page: string, language: string, heading?: string): readonly string[] {
  const whole = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), 'utf8');
  const text = heading === undefined ? whole : whole.split(/^## /m).find((section) => section.startsWith(`${heading}\n`));
  if (text === undefined) throw new Error(`docs/${page} has no section "${heading ?? ''}"`);
  return [...text.matchAll(new RegExp(`^( *)\`{3}${language}\\n(.*?)^ *\`{3}`, 'gms'))].map(([, indent = '', block = '']) =>
    block.replace(new RegExp(`^${indent}`, 'gm'), ''),
  );
}

/** The `fams-ops` commands in the page's shell blocks, without comments. */
export function manualCommands(page: string): readonly string[] {
  const lines = manualBlocks(page, 'sh').flatMap((block) => block.split('\n'));
  const commands = lines.flatMap((line) => line.replace(/\s+#.*/, '').split('&&'));
  return commands.map((command) => command.trim()).filter((command) => command.startsWith('fams-ops '));
}

type FirstWord<Text extends string> = Text extends `${infer Word} ${string}` ? Word : Text;

/** The arguments of a command that must be on the page. */
export function fromManual<Command extends string>(page: string, command: Command): readonly [FirstWord<Command>, ...string[]];
export function fromManual(page: string, command: string): readonly string[] {
  if (!manualCommands(page).includes(`fams-ops ${command}`)) throw new Error(`docs/${page} does not contain "fams-ops ${command}"`);
  return command.match(/'[^']*'|\S+/g)?.map((word) => word.replace(/^'|'$/g, '')) ?? [];
}
