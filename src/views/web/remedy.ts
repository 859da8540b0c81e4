// Splits a remedy into text and commands for the dashboard.
import { commandLine, firstSafeStep } from '../../model/checks/remedy.js';
import type { Remedy } from '../../model/check.js';
import { withInventory } from '../verdict.js';
import type { RemedyTextOrCommand } from './events.js';
import { sanitizeDisplayText } from './text.js';

/** Only the first safe step gets a copy button. @param inventory path to pass with -i; null for the default */
export function splitRemedyAtCommands(remedy: Remedy, inventory: string | null): readonly RemedyTextOrCommand[] {
  const parts: RemedyTextOrCommand[] = [];
  const pushText = (piece: string): void => {
    // Strip leading punctuation, which would otherwise appear on its own below a command.
    const text = piece.replace(/^[.,;:]?\s+|^[.,;:]$/, '').trim();
    if (text !== '') parts.push({ text });
  };
  let rest = sanitizeDisplayText(remedy.fix);
  for (const command of remedy.commands) {
    const quoted = `"${commandLine(command)}"`;
    const at = rest.indexOf(quoted);
    // Sanitizing has cut or altered this command, so it stays text.
    if (at < 0) continue;
    pushText(rest.slice(0, at));
    rest = rest.slice(at + quoted.length);
    parts.push({ command: withInventory(command.argv, inventory), copy: command === firstSafeStep(remedy) });
  }
  pushText(rest);
  return parts;
}
