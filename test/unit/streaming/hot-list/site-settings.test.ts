// The inventory's keys for a real site, and what fams-ops makes of them.
import { readFileSync } from 'node:fs';
import crawlers from 'crawler-user-agents';
import { describe, expect, it } from 'vitest';
import { firewallRulesOf } from '../../../../src/flows/firewall.js';
import { buildStreamingSettings } from '../../../../src/inventory/build/streaming.js';
import { parseInventory } from '../../../../src/inventory/parse.js';
import type { ResolvedCluster } from '../../../../src/model/resolved.js';
import { componentSpecs } from '../../../../src/registry/specs.js';
import { resolveClusterFromInventory } from '../../../../src/run/assumed.js';
import { hotListChangeNotes } from '../../../../src/features/streaming/hot-list/change-notes.js';
import { crawlerSubstrings } from '../../../../src/features/streaming/hot-list/crawlers.js';
import { renderRules } from '../../../../src/features/streaming/hot-list/rules.js';
import { fileOf, freshHost } from '../../../support/fixtures/facts.js';

const HOST = '192.168.1.1';
const parse = (calculator: object, producer: object = {}) =>
  parseInventory(JSON.stringify({ cluster: 'fams', hosts: [HOST], streaming: { calculator, producer } }), '/fams.yaml', {
    home: '/home/operator',
    specs: componentSpecs,
  });
const resolve = (calculator: object, producer: object = {}): ResolvedCluster =>
  resolveClusterFromInventory(parse(calculator, producer).cluster);

describe('the crawlers', () => {
  const substrings = crawlerSubstrings();
  const isCrawler = (agent: string): boolean => substrings.some((text) => `\n${agent}\n`.includes(text));

  it("include every example of the package's list, except two browsers", () => {
    expect(crawlers.flatMap(({ instances }) => instances).filter((agent) => !isCrawler(agent))).toEqual([
      expect.stringContaining('AP3A.240617.008'),
      expect.stringContaining('MetaIAB'),
    ]);
  });

  it.each([
    'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0',
    'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Mobile/15E148 MicroMessenger/8.0.50',
    'Mozilla/5.0 (Linux; Android 12; CUBOT P80) AppleWebKit/537.36 (KHTML, like Gecko) Silk/120.1 like Chrome/120.0 Safari/537.36',
    'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0',
    'Mozilla/5.0 (Linux; Android 13; wv) Chrome/120.0 Mobile Safari/537.36 Viber/21.0',
    '-',
  ])('do not include %s', (agent) => {
    expect(isCrawler(agent)).toBe(false);
  });

  it('fit into one line of feed together with the largest rules', () => {
    const patterns = (first: string) => Array.from({ length: 100 }, (_, i) => `/${first}${i}`.padEnd(200, '热'));
    const { cluster } = parse({ formats: ['access-log'], pages: { include: patterns('a'), exclude: patterns('b') } });
    expect(Buffer.byteLength(renderRules(cluster.streaming.calculator))).toBeLessThan(1 << 18);
  });
});

describe('the inventory', () => {
  it.each<[object, RegExp]>([
    [{ pages: { include: ['^/posts/.*'] } }, /looks like a regular expression/],
    [{ pages: { include: ['https://example.com/*'] } }, /has a scheme and a host/],
    [{ formats: ['access-log'], pages: { exclude: ['admin/*'] } }, /matches no path/],
    [{ formats: ['access-log'], pages: { include: ['/view.php?t=*'] } }, /its parameter is dropped/],
    [{ formats: ['access-log', 'json'], pages: { include: ['/?p=*'] } }, /its parameter is dropped/],
    [{ count: 'visitors' }, /needs an access log/],
    [{ formats: ['access-log'], logFormat: 'combined' }, /has no \$request/],
    [{ formats: ['access-log'], logFormat: '%t %r' }, /has no \$status/],
    [{ formats: ['access-log'], logFormat: 'LogFormat "%r %s" a\nLogFormat "%h" b' }, /several formats/],
    [{ formats: ['access-log'], logFormat: '%t %r %s', count: 'visitors' }, /no client address/],
    [{ pages: { hosts: ['https://example.com'] } }, /not a host name/],
    [{ top: 51, publish: { port: 8091, site: 'https://example.com' } }, /at most 50/],
    [{ formats: ['access-log'], publish: { port: 8091 } }, /every path of the access log public/],
    [{ formats: ['json', 'access-log'], pages: { include: [], exclude: ['/a'] }, publish: { port: 8091 } }, /every path/],
    [{ publish: { port: 80 } }, /only by root/],
    [{ pages: { parameters: ['t=7'] } }, /not the name of a query parameter/],
    [{ publish: { port: 8091, origins: ['*'] } }, /not an origin/],
    [{ publish: { port: 8091, origins: ['https://example.com/forum'] } }, /not an origin/],
    [{ publish: { port: 8080 } }, /already used as the masterWeb port/],
  ])('refuses %j', (calculator, message) => {
    expect(() => parse(calculator)).toThrow(expect.toSatisfy((error) => message.test(JSON.stringify(error))));
  });

  it('warns if the calculator cannot read the samples', () => {
    const warnings = (producer: object): string => JSON.stringify(parse({ formats: ['json'] }, producer).warnings);
    expect(warnings({ samples: true })).toContain('samples count as malformed');
    expect(warnings({ samples: false })).not.toContain('samples');
  });

  it.each<[object, object, number]>([
    [{}, {}, 50],
    [{ formats: ['access-log'] }, {}, 0],
    [{ formats: ['article', 'json'] }, {}, 0],
    [{ formats: ['article', 'json'] }, { samples: true }, 50],
    [{ formats: ['access-log'] }, { topic: 'demo' }, 50],
  ])("by default sends samples unless the topic has a site's events: %j, %j", (calculator, producer, most) => {
    expect(buildStreamingSettings({ calculator, producer }).producer.messages[1]).toBe(most);
  });

  it.each([{ publish: { port: 8091, site: 'https://example.com' } }, { publish: { port: 8091 }, pages: { include: ['/posts/*'] } }])(
    'publishes an access log with %j',
    (calculator) => {
      expect(parse({ formats: ['access-log'], ...calculator }).warnings).toEqual([]);
    },
  );

  it('writes an origin as browsers send it, and opens the port to the clients', () => {
    const resolved = resolve({ publish: { port: 8091, origins: ['https://WWW.example.com:443/'] } });
    expect(resolved.cluster.streaming.calculator.publish?.origins).toEqual(['https://www.example.com']);
    const { open, closed } = firewallRulesOf(HOST, [], resolved);
    for (const ports of [open, closed]) expect(ports).toContainEqual([8091, 8091]);
  });
});

it.each<[string, object, object, RegExp]>([
  ['nothing but the order', { formats: ['json', 'article'] }, { samples: true }, /^$/],
  [
    'the pages',
    { formats: ['article', 'json'], pages: { exclude: ['/a'] } },
    { samples: true },
    /^The new formats.*apply from now on.*--recount"$/,
  ],
  ['the formats to the default', {}, {}, /apply from now on/],
  [
    'the weights',
    { formats: ['article', 'json'], weights: { like: 2 } },
    { samples: true },
    /^The new weights apply to today's earlier records too$/,
  ],
  ['the samples', { formats: ['article', 'json'] }, {}, /^The samples.*"fams-ops hot reset"$/],
])('launch says what a change of %s does to the totals', (_what, calculator, producer, notes) => {
  const deployed = resolve({ formats: ['article', 'json'] }, { samples: true }).placed.flatMap(({ layout }) => layout.files);
  const host = freshHost(HOST, { files: Object.fromEntries(deployed.map(({ path, text, mode }) => [path, fileOf(text, mode)])) });
  expect(hotListChangeNotes(resolve(calculator, producer), new Map([[HOST, host]])).join('\n')).toMatch(notes);
});

it("keeps the site's script under 3 kB", () => {
  expect(readFileSync(new URL('../../../../templates/jobs/hot.js', import.meta.url)).length).toBeLessThan(3000);
});
