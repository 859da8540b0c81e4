// The table of platforms, its suites and the manual must agree.
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { PLATFORMS, type Platform, type PlatformHost } from '../../src/model/platforms.js';
import { TESTED_JAVA_VERSIONS } from '../../src/plan/resolve/java-fit.js';
import { DEFAULT_GENERATION, KAFKA_4 } from '../support/bed/streaming-generations.js';

const ROOT = new URL('../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8');

const describeHost = ({ debian, coreutils, java }: PlatformHost): string =>
  `Debian ${debian}${coreutils === 'uutils' ? ' with uutils' : ''}, Java ${java}`;

function cellsOf({ id, kafka, hosts }: Platform): readonly string[] {
  const kinds = [...new Set(hosts.map(describeHost))];
  const described = kinds.length === 1 ? `${hosts.length} × ${kinds.join()}` : hosts.map(describeHost).join('; ');
  return [`\`${id}\``, (kafka === '4' ? KAFKA_4 : DEFAULT_GENERATION).name, described];
}

describe('the table of platforms', () => {
  it('has one suite for each row, and no other', () => {
    const suites = readdirSync(new URL('test/cluster/', ROOT)).filter((name) => name.startsWith('platform-'));
    expect(suites.toSorted()).toEqual(PLATFORMS.map(({ id }) => `platform-${id}.test.ts`).toSorted());
    for (const { id } of PLATFORMS) expect(read(`test/cluster/platform-${id}.test.ts`)).toContain(`\ndescribePlatform('${id}');`);
  });

  it('is the table of the manual', () => {
    const rows = read('docs/reference/platforms.md').match(/^\| `.*(?=\|$)/gm) ?? [];
    const cells = rows.map((row) => row.split('|').slice(1));
    expect(cells.map((row) => row.map((cell) => cell.trim()))).toEqual(PLATFORMS.map(cellsOf));
  });

  it.each([
    ['README.md', /Java ([\d, ]+ and \d+) are \[tested\]/],
    ['README.zh.md', /\[已测试\]\(docs\/reference\/platforms.md\) Java ([\d、]+ 和 \d+)/],
  ])('has the Java versions that %s calls tested', (page, claim) => {
    expect(claim.exec(read(page))?.[1]?.match(/\d+/g)?.map(Number)).toEqual(TESTED_JAVA_VERSIONS);
  });
});
