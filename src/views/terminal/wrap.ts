import { displayWidth } from './table.js';

/** Breaks at spaces. A word longer than the line is not split, so that paths can be copied. A width below 1 disables wrapping. */
function wrap(text: string, columns: number): readonly string[] {
  if (columns < 1 || displayWidth(text) <= columns) return [text];
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (line !== '' && displayWidth(longer) > columns) {
      lines.push(line);
      line = word;
    } else line = longer;
  }
  return [...lines, line];
}

/** Wraps with a hanging indent: the first line follows `head`, and the others align with it. */
export function wrapWithHangingIndent(head: string, text: string, columns: number): string {
  const indent = ' '.repeat(displayWidth(head));
  const available = columns === 0 ? 0 : Math.max(20, columns - displayWidth(head));
  return text
    .split(/\r?\n/)
    .flatMap((line) => wrap(line, available))
    .map((line, i) => (i === 0 ? head : indent) + line)
    .join('\n');
}
