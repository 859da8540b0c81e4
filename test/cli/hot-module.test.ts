// The script that shows the hot list on a site, in Chromium, on a page of another origin.
// @module-tag chromium
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { readTemplate } from '../../src/service-files/formats/templates.js';
import { browse, findInPath } from '../support/clients/browser.js';

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `http://127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}`;
}

it('links to the site, and warns of a target that it cannot find', { timeout: 120_000 }, async () => {
  const top = [{ page: '/a', title: 'A' }, { page: '//example.org/b' }];
  const source = await serve(({ url = '', socket }, response) => {
    const script = readTemplate('jobs/hot.js').replace('PUBLISH_PORT', url.startsWith('/direct/') ? String(socket.localPort) : '8091');
    response.setHeader('Access-Control-Allow-Origin', '*');
    response.end(url.endsWith('.js') ? script : JSON.stringify({ top, ...(url.startsWith('/site/') && { site: 'https://example.com' }) }));
  });
  const modules = ['site', 'proxied', 'direct'].map((name) => `<div><script src="${source}/${name}/hot.js" async></script></div>`);
  const misplaced = ['#missing', '##'].map((target) => `<script src="${source}/hot.js" data-target="${target}" async></script>`);
  const portal = await serve((_request, response) => response.end(`<!doctype html>${[...modules, ...misplaced].join('')}`));
  const browsing = await browse(portal, findInPath('chromium') ?? '');
  onTestFinished(() => browsing.close());
  const patience = { timeout: 60_000 };
  const links = (): Promise<unknown> => browsing.page.evaluate('[...document.links].map(({ href }) => href)');
  await expect.poll(links, patience).toEqual(['https://example.com/a', `${source}/a`, `${portal}/a`]);
  await expect
    .poll(() => browsing.problems.toSorted(), patience)
    .toEqual([expect.stringMatching(/^hot\.js: .*"#missing"/), expect.stringMatching(/^hot\.js: .*not a valid selector/)]);
});
