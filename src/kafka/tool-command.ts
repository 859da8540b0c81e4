import { remedy, conditional, forHost, inSequence } from '../model/checks/remedy.js';
import type { CommandEffect, Remedy } from '../model/check.js';
import type { PlacedInstance } from '../model/resolved.js';

export interface KafkaToolCall {
  readonly tool: string;
  readonly args: readonly string[];
}

/** Returns `on HOST: "COMMAND"`. These commands override what the cluster or someone else has set, so the operator decides. */
export function kafkaToolsCommand([broker]: readonly PlacedInstance[], effect: CommandEffect, calls: readonly KafkaToolCall[]): Remedy {
  if (broker === undefined) throw new Error('there is no broker host to run the command on');
  const { name, home } = broker.instance.host;
  const { service, bundles } = broker.layout;
  const tools = calls.map(({ tool, args }) => [`bin/${tool}`, ...args]);
  const line = forHost(name, inSequence(effect, ['.', `${service.base}/conf/tools.env`], ['cd', bundles[0]?.dir ?? home], ...tools));
  return remedy`on ${name}: ${conditional(line)}`;
}

export const kafkaToolCommand = (
  brokers: readonly PlacedInstance[],
  effect: CommandEffect,
  tool: string,
  args: readonly string[],
): Remedy => kafkaToolsCommand(brokers, effect, [{ tool, args }]);
