// Static files of the dashboard. No other files are served.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { packageFileUrl } from '../../util/package-files.js';

const CSS = 'text/css; charset=utf-8';
const JAVASCRIPT = 'text/javascript; charset=utf-8';
const STYLES = ['theme', 'page', 'state', 'parts'];
const SCRIPTS = [
  ...[
    'address',
    'applications',
    'clock',
    'command',
    'connectors',
    'elements',
    'format',
    'groups',
    'hosts',
    'hot',
    'lines',
    'merge',
    'mirror',
    'page',
    'palette',
  ],
  ...['points', 'state', 'stream', 'table', 'timeline', 'topics', 'words', 'words-zh'],
];

const FILES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(STYLES.map((name) => [`web/${name}.css`, CSS])),
  ...Object.fromEntries(SCRIPTS.map((name) => [`web/${name}.js`, JAVASCRIPT])),
  'web/icon.svg': 'image/svg+xml',
};

export interface DashboardAsset {
  readonly type: string;
  readonly bytes: Buffer;
}

export function readDashboardAssets(): ReadonlyMap<string, DashboardAsset> {
  const require = createRequire(import.meta.url);
  const read = (file: URL | string, type: string): DashboardAsset => ({ type, bytes: readFileSync(file) });
  return new Map([
    ['/', read(packageFileUrl('web/page.html'), 'text/html; charset=utf-8')],
    ['/uplot.css', read(require.resolve('uplot/dist/uPlot.min.css'), CSS)],
    ['/uplot.js', read(require.resolve('uplot/dist/uPlot.iife.min.js'), JAVASCRIPT)],
    ...Object.entries(FILES).map(([path, type]) => [path.replace(/^.*\//, '/'), read(packageFileUrl(path), type)] as const),
  ]);
}
