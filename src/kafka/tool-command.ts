import { quoteShellArg } from '../errors/shell-quote.js';
import type { PlacedInstance } from '../model/resolved.js';

export interface KafkaToolCall {
  readonly tool: string;
  readonly args: readonly string[];
}

/** Returns `on HOST: "COMMAND"`. The command is shell-quoted, so it can be pasted as is. */
export const formatToolCommand = (brokers: readonly PlacedInstance[], tool: string, args: readonly string[]): string =>
  formatToolCommands(brokers, [{ tool, args }]);

export function formatToolCommands([broker]: readonly PlacedInstance[], calls: readonly KafkaToolCall[]): string {
  if (broker === undefined) throw new Error('there is no broker host to run the command on');
  const { instance, layout } = broker;
  const [software] = layout.bundles;
  const setup = [`. ${quoteShellArg(`${layout.service.base}/conf/tools.env`)}`, `cd ${quoteShellArg(software?.dir ?? instance.host.home)}`];
  const commands = calls.map(({ tool, args }) => [`bin/${tool}`, ...args.map(quoteShellArg)].join(' '));
  return `on ${instance.host.name}: "${[...setup, ...commands].join('; ')}"`;
}
