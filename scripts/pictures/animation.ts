// Renders a terminal recording as an animated SVG without JavaScript.
import { COLUMNS, ROWS, type Line, type Span } from './screen.js';

export interface Frame {
  readonly lines: readonly Line[];
  /** Display duration. */
  readonly ms: number;
}

const CELL = 8.4;
const LINE = 18;
const MARGIN = 16;
const WIDTH = Math.ceil(COLUMNS * CELL + 2 * MARGIN);
const HEIGHT = ROWS * LINE + 2 * MARGIN;
const BACKGROUND = '#16191f';
const TEXT = '#d7dae0';
const COLOURS = ['#5c6370', '#ef7b85', '#8fce7f', '#e3bf6b', '#6fb3f2', '#cf8be8', '#62c4cf', '#d7dae0'];

/** Lays the frames out side by side; each animation step scrolls the next one into view. Repeated lines are defined once. */
export function animation(title: string, frames: readonly Frame[]): string {
  const symbols = new Map<string, string>();
  const screens = frames.map(({ lines }, i) => {
    const uses = lines.flatMap((line, row) => {
      if (line.length === 0) return [];
      const drawn = line.map(span).join('');
      const id = symbols.get(drawn) ?? `l${symbols.size}`;
      symbols.set(drawn, id);
      return [`<use href="#${id}" y="${row * LINE}"/>`];
    });
    return `<g transform="translate(${i * WIDTH})">${uses.join('')}</g>`;
  });
  const defs = [...symbols].map(([drawn, id]) => `<g id="${id}">${drawn}</g>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img">
<title>${escaped(title)}</title>
<style>
text{font:14px ui-monospace,SFMono-Regular,Menlo,Consolas,"DejaVu Sans Mono",monospace;fill:${TEXT};white-space:pre}
#film{animation:film ${total(frames) / 1000}s step-end infinite}
@keyframes film{${steps(frames)}}
@media (prefers-reduced-motion:reduce){#film{animation:none;transform:translateX(${(1 - frames.length) * WIDTH}px)}}
</style>
<defs>${defs.join('\n')}</defs>
<rect width="100%" height="100%" rx="8" fill="${BACKGROUND}"/>
<g transform="translate(${MARGIN} ${MARGIN + 12})"><g id="film">
${screens.join('\n')}
</g></g>
</svg>
`;
}

const total = (frames: readonly Frame[]): number => frames.reduce((sum, { ms }) => sum + ms, 0);

function steps(frames: readonly Frame[]): string {
  const whole = total(frames);
  return frames.map((_, i) => `${((total(frames.slice(0, i)) / whole) * 100).toFixed(3)}%{transform:translateX(${-i * WIDTH}px)}`).join('');
}

/** `textLength` keeps table columns aligned in any font. */
function span({ column, text, colour, bold, dim }: Span): string {
  const fill = colour === null ? '' : ` style="fill:${COLOURS[colour % 8] ?? TEXT}"`;
  const weight = bold ? ' font-weight="bold"' : '';
  const opacity = dim ? ' opacity=".6"' : '';
  const place = `x="${(column * CELL).toFixed(1)}" textLength="${(text.length * CELL).toFixed(1)}"`;
  return `<text ${place}${fill}${weight}${opacity}>${escaped(text)}</text>`;
}

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
