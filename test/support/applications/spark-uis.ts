// Reads with curl all that Spark's web UIs serve, to search it for secrets.
import { expect } from 'vitest';
import type { Bed } from '../bed/bed.js';

/** The part of the secret that no escaping changes. */
export const SECRET_WORD = 'madeup4711';
export const SECRET = `${SECRET_WORD}/a&b"c<d`;

interface Page {
  readonly url: string;
  readonly status: number;
  readonly body: string;
}

const JSON_PAGES = ['/json', '/json/', '/json/x', '/%6Ason/', '/json;x/', '//json/', '/static/../json/', '/metrics/json/../../json/'];
const UNLINKED = ['/', ...JSON_PAGES, '/metrics/json/', '/api/v1/applications', '/executors/threadDump/?executorId=0'];
const REST_RESOURCES = [
  ...['jobs', 'stages?details=true', 'stages/1/0/taskList', 'sql?details=true', 'storage/rdd', 'environment', 'environment;x', 'logs'],
  ...['allexecutors', 'executors/driver/threads', 'executors/0/threads'],
];
/** Scripts fill some of Spark 4's tables, so the HTML has no link to these. */
const DETAIL_PAGES = ['/SQL/execution/?id=0', '/executors/threadDump/?executorId=driver'];

async function get(bed: Bed, url: string, from: 'host' | 'operator' = 'host'): Promise<Page> {
  const options = ['-sSLg', '--compressed', '--path-as-is', '--noproxy', '*', '-m', '120', '-w', '%{http_code}'];
  const curl = ['curl', ...options, url];
  const { stdout, stderr } = await (from === 'host' ? bed.network(1, curl) : bed.operator(curl));
  expect(stderr, url).toBe('');
  return { url, status: Number(stdout.slice(-3)), body: stdout.slice(0, -3) };
}

function linksOf({ url, status, body }: Page): readonly string[] {
  if (status !== 200) return [];
  const id = url.endsWith('/api/v1/applications') ? /"id" ?: ?"(app-[\d-]+)"/.exec(body)?.[1] : undefined;
  if (id !== undefined)
    return [...REST_RESOURCES.map((resource) => `${url}/${id}/${resource}`), ...DETAIL_PAGES.map((path) => new URL(path, url).href)];
  // A daemon answers any unknown path with its front page, whose relative links would never end.
  const base = UNLINKED.some((path) => url === new URL(url).origin + path) ? new URL(url).origin : url;
  return [...body.matchAll(/<a\s[^>]*?href="([^"#]+)/g)]
    .map(([, link = '']) => new URL(link.replaceAll('&amp;', '&'), base).href)
    .filter((link) => !/\.(?:sort|page)=|offset=/.test(link))
    .map((link) => link.replace(/\/executors$/, '$&/'))
    .flatMap((link) =>
      link.includes('/logPage') ? [link, link.replace('/logPage', '/log')].map((log) => `${log}&byteLength=1000000`) : [link],
    );
}

/** Follows every link within these origins, except those that only sort or page. Expects only a master to serve other machines. */
export async function crawlSparkUis(bed: Bed, origins: readonly string[]): Promise<readonly Page[]> {
  for (const origin of origins)
    expect.soft((await get(bed, `${origin}/`, 'operator')).status, origin).toBe(origin.endsWith(':8080') ? 200 : 403);
  const urls = new Set(origins.flatMap((origin) => UNLINKED.map((path) => origin + path)));
  const pages: Page[] = [];
  for (const url of urls) {
    const page = await get(bed, url);
    pages.push(page);
    for (const link of linksOf(page)) if (origins.includes(new URL(link).origin)) urls.add(link);
  }
  return pages;
}

/** @param places for each LABEL=SECRET that the application gives away, a part of a URL that must show it masked */
export function expectMasked(pages: readonly Page[], secrets: readonly string[], places: Readonly<Record<string, string>>): void {
  const leaks = pages.flatMap(({ url, body }) =>
    secrets.filter((secret) => body.includes(secret)).map((secret) => `${url}: ${body.slice(body.indexOf(secret)).slice(0, 80)}`),
  );
  expect.soft(leaks).toEqual([]);
  for (const [label, place] of Object.entries(places)) {
    const urls = pages.filter(({ body }) => body.includes(`${label}=***`)).map(({ url }) => url);
    expect.soft(urls.join('\n'), label).toContain(place);
  }
}

export async function expectOnlyExecutorLogs(bed: Bed, worker: string): Promise<void> {
  for (const path of [
    '/json/',
    '/log/?driverId=../../conf&logType=spark.visitors',
    '/logPage/?appId=..&executorId=../conf&logType=spark.visitors',
  ])
    expect.soft((await get(bed, worker + path)).status, path).toBe(403);
}
