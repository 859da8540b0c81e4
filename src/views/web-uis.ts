import type { WebUi } from '../run/web-uis.js';
import { formatTable } from './terminal/table.js';

export const webUiLines = (consoles: readonly WebUi[]): readonly string[] =>
  consoles.length === 0 ? [] : ['Web UIs:', ...formatTable(consoles.map(({ name, url }) => [`  ${url}`, name])).split('\n')];
