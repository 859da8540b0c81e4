import { AppError } from '../errors/app-error.js';
import type { FlowOptions } from './options.js';

/** @throws AppError QUESTION_UNANSWERED unless the user confirms or passes --yes */
export async function requireConfirmation({ questions }: FlowOptions, command: string, question: string): Promise<void> {
  if (await questions.confirm(question)) return;
  const reason = questions.interactive ? '' : `${command} requires confirmation, but the session is not interactive. `;
  const todo = questions.interactive ? 'To go ahead, run the command again and answer yes.' : 'Pass --yes to skip the confirmation.';
  throw new AppError('QUESTION_UNANSWERED', `${reason}Nothing was changed.`, { todo: [todo] });
}

interface NamedLoss {
  readonly command: string;
  /** The name that the user must type to confirm. */
  readonly name: string;
  readonly lost: string;
  /** Shown before the question. */
  readonly impact: readonly string[];
}

/** --yes is no answer. @param options `confirm` is the value of --confirm @throws AppError QUESTION_UNANSWERED, USAGE for another name */
export async function confirmTopicName(
  { command, name, lost, impact }: NamedLoss,
  options: FlowOptions & { readonly confirm?: string | null },
): Promise<void> {
  for (const text of impact) options.sink({ kind: 'note', text });
  const typed = options.confirm ?? (await options.questions.text(`This permanently deletes ${lost}. Type the topic name to confirm`));
  if (typed === name) return;
  const flag = `--confirm ${name}`;
  if (typed === undefined) {
    const message = `${command} requires the topic name as confirmation, but the session is not interactive.`;
    throw new AppError('QUESTION_UNANSWERED', message, { todo: [`Pass the name on the command line: ${flag}`] });
  }
  throw new AppError('USAGE', `The confirmation "${typed}" does not match the topic name "${name}". Nothing was changed.`, {
    todo: [`To go ahead, pass ${flag}`],
  });
}
