// Static files of the dashboard. No other files are served.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { extname } from 'node:path';
import { packageFileUrl } from '../../util/package-files.js';

const CSS = 'text/css; charset=utf-8';
const JAVASCRIPT = 'text/javascript; charset=utf-8';
const TYPES: Readonly<Record<string, string>> = { '.css': CSS, '.js': JAVASCRIPT, '.svg': 'image/svg+xml' };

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
    ...readdirSync(packageFileUrl('web')).flatMap((name) => {
      const type = TYPES[extname(name)];
      return type === undefined ? [] : [[`/${name}`, read(packageFileUrl(`web/${name}`), type)] as const];
    }),
  ]);
}
