// Headless Chromium that can reach only this machine and records errors and requests.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import type { Bed } from '../bed/bed.js';

export { findInPath } from '../../../scripts/tools.mjs';

const FLAGS = [
  ...['--headless', '--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking'],
  ...['--disable-component-update', '--disable-sync', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
];

export interface Browsing {
  readonly page: Page;
  /** Console errors and warnings, including CSP violations and exceptions. */
  readonly problems: readonly string[];
  /** All requested URLs. */
  readonly requests: readonly string[];
  close(): Promise<void>;
}

/** Writes a script that runs Chromium in the operator's network of a test bed. @returns its path */
export function chromiumInBed({ dir }: Pick<Bed, 'dir'>, executablePath: string): string {
  const wrapper = join(dir, 'chromium');
  const bed = fileURLToPath(new URL('../../testbed/bed', import.meta.url));
  writeFileSync(wrapper, `#!/bin/sh\nBED='${dir}' exec '${bed}' op '${executablePath}' "$@"\n`, { mode: 0o755 });
  return wrapper;
}

export async function browse(url: string, executablePath: string): Promise<Browsing> {
  const profile = mkdtempSync(join(tmpdir(), 'fams-chromium-'));
  const viewport = { width: 1280, height: 720 };
  const context = await chromium.launchPersistentContext(profile, { executablePath, args: FLAGS, viewport });
  const page = await context.newPage();
  const problems: string[] = [];
  const requests: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') problems.push(message.text());
  });
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(url);
  return {
    page,
    problems,
    requests,
    close: async () => {
      await context.close();
      rmSync(profile, { recursive: true, force: true });
    },
  };
}

/** Browser script that lists every text with a contrast ratio below 4.5:1. */
export const LOW_CONTRAST_SCRIPT = `(() => {
  const rgb = (text) => (text.match(/[\\d.]+/g) ?? []).map(Number);
  const light = ([r, g, b]) => {
    const [x, y, z] = [r, g, b].map((one) => (one / 255 <= 0.04045 ? one / 255 / 12.92 : ((one / 255 + 0.055) / 1.055) ** 2.4));
    return 0.2126 * x + 0.7152 * y + 0.0722 * z;
  };
  const behind = (at) => {
    for (let one = at; one !== null; one = one.parentElement) {
      const colour = rgb(getComputedStyle(one).backgroundColor);
      if (colour.length === 3 || colour[3] > 0) return colour;
    }
    return [255, 255, 255];
  };
  return [...document.querySelectorAll('body *')].flatMap((one) => {
    const text = [...one.childNodes].filter((node) => node.nodeType === 3).map((node) => node.data.trim()).join('');
    if (text === '' || one.getClientRects().length === 0) return [];
    const [a, b] = [light(rgb(getComputedStyle(one).color)), light(behind(one))];
    const contrast = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
    return contrast < 4.5 ? [text + ' ' + contrast.toFixed(2)] : [];
  });
})()`;
