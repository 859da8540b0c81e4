import { AppError } from '../errors/app-error.js';
import type { FlowOptions } from './options.js';

/** @throws AppError QUESTION_UNANSWERED unless the user confirms or passes --yes */
export async function requireConfirmation({ questions }: FlowOptions, command: string, question: string): Promise<void> {
  if (await questions.confirm(question)) return;
  const reason = questions.interactive ? '' : `${command} requires confirmation, but the session is not interactive. `;
  const todo = questions.interactive ? 'To go ahead, run the command again and answer yes.' : 'Pass --yes to skip the confirmation.';
  throw new AppError('QUESTION_UNANSWERED', `${reason}Nothing was changed.`, { todo: [todo] });
}
