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
