// Prompts on the terminal, one question at a time, without echoing secrets.
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import type { Prompter } from '../../model/prompter.js';
import { sanitizeForTerminal } from './sanitize.js';
import { printNote, writePromptOutput, setProgressPaused, isTerminal } from './terminal.js';

/** @param signal aborts a pending prompt (Ctrl-C), which then counts as unanswered */
export function terminalPrompter(options: { readonly allowed: boolean; readonly yes: boolean; readonly signal: AbortSignal }): Prompter {
  const interactive = options.allowed && process.stdin.isTTY && isTerminal('stderr');
  let queue: Promise<unknown> = Promise.resolve();
  const ask = (question: string, hidden: boolean): Promise<string | undefined> => {
    if (!interactive) return Promise.resolve(undefined);
    const answer = queue.then(() => readLine(question, hidden, options.signal));
    queue = answer.catch(() => undefined);
    return answer;
  };
  return {
    interactive,
    confirm: async (question) => options.yes || /^y(es)?$/i.test(((await ask(`${question} [y/N] `, false)) ?? '').trim()),
    secret: (question) => ask(`${question}: `, true),
    text: (question) => ask(question.endsWith('?') ? `${question} ` : `${question}: `, false),
    notify: (line) => void queue.then(() => printNote(line)),
  };
}

const ignore = (): void => undefined;

async function readLine(question: string, hidden: boolean, signal: AbortSignal): Promise<string | undefined> {
  let muted = false;
  setProgressPaused(true);
  const echo = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      if (!muted) writePromptOutput(chunk);
      done();
    },
  });
  const line = createInterface({ input: process.stdin, output: echo, terminal: true });
  // If the terminal disappears during a prompt, the prompt counts as unanswered.
  line.on('error', () => line.close());
  // readline takes Ctrl-C for an empty answer, after which a login would go on to its next prompt.
  if (hidden) line.on('SIGINT', () => process.kill(process.pid, 'SIGINT'));
  process.stdin.on('error', ignore);
  try {
    // Without this, Ctrl-D or a lost terminal would leave the prompt pending forever.
    const closed = new Promise<undefined>((resolve) => line.once('close', () => resolve(undefined)));
    const answer = line.question(sanitizeForTerminal(question), { signal });
    muted = hidden;
    return await Promise.race([answer, closed]);
  } catch {
    return undefined;
  } finally {
    setProgressPaused(false);
    line.close();
    process.stdin.off('error', ignore);
    if (hidden) writePromptOutput('\n');
  }
}
