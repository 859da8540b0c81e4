// Generates docs/reference/checks.md from the check definitions. Update it with `npx vitest run checks-page -u`.
import { fileURLToPath } from 'node:url';
import { format, resolveConfig } from 'prettier';
import { expect, it } from 'vitest';
import { componentSpecsFor } from '../../../src/registry/specs.js';
import { isCheckForKafkaVersion, kafkaGenerations } from '../../../src/kafka/generations.js';
import type { Check } from '../../../src/model/check.js';
import { ANY_APPLICATION } from '../../../src/model/queries/applications.js';
import { allChecks } from '../../../src/verify/select-checks.js';

const PAGE = fileURLToPath(new URL('../../../docs/reference/checks.md', import.meta.url));
const PARTS: readonly (readonly [string, string])[] = [
  ['host', 'Hosts'],
  ['kafka', 'Kafka'],
  ['controller', 'KRaft controllers'],
  ['zookeeper', 'ZooKeeper'],
  ['connect', 'Kafka Connect'],
  ['mirror', 'Standby cluster'],
  ['spark', 'Spark'],
  ['producer', 'Producer'],
  ['calculator', 'Calculator'],
  ['application', 'Applications'],
];

const HEAD = `# Health checks

These are the checks that [\`fams-ops verify\`](../monitoring.md#check-the-cluster) runs. \`fams-ops verify --explain CHECK\` prints the same descriptions, and
\`fams-ops check --explain host\` describes the preflight checks.

A check is skipped if it does not apply to the cluster's Kafka generation, or if no host has one of its roles. You can
[change its limits](../monitoring.md#change-a-threshold) in the inventory.
`;

/** The generations that run the check, newest first. */
function generationsOf({ id, of }: Check): readonly string[] {
  const roles = [of].flat();
  const runsOn = (version: string): boolean =>
    isCheckForKafkaVersion(id, version) &&
    (roles.includes('hosts') ||
      roles.includes(ANY_APPLICATION) ||
      componentSpecsFor({ kafka: { version } }).some(({ name }) => roles.includes(name)));
  return kafkaGenerations
    .toReversed()
    .filter(({ versions }) => versions.some(runsOn))
    .map(({ name }) => `Kafka ${name}`);
}

function section(check: Check): string {
  const { id, title, explain, of, slow, limits } = check;
  const names = generationsOf(check);
  const roles = [of].flat().map((role) => (role === 'hosts' ? 'all' : `\`${role}\``));
  const defaults = Object.entries(limits).map(([name, value]) => `\`${name}: ${value}\``);
  const facts = [
    `Applies to ${names.join(' and ')}${names.length < kafkaGenerations.length ? ' only' : ''}.`,
    `Roles: ${roles.join(', ')}.`,
    defaults.length > 0 && `Limits: ${defaults.join(', ')}.`,
    slow && 'Skipped with `--fast`, because it starts a JVM.',
  ];
  return [`### ${id}`, `**${title}.** ${explain}`, facts.filter(Boolean).join(' ')].join('\n\n');
}

it('docs/reference/checks.md is up to date', async () => {
  const parts = PARTS.map(([prefix, title]) => {
    const checks = allChecks.filter(({ id }) => id.startsWith(`${prefix}.`));
    return [`## ${title}`, ...checks.map(section)].join('\n\n');
  });
  const page = [HEAD, ...parts].join('\n\n');
  for (const { id } of allChecks) expect(page).toContain(`### ${id}\n`);
  expect(allChecks.filter((check) => generationsOf(check).length === 0)).toEqual([]);
  const formatted = await format(page, { ...(await resolveConfig(PAGE)), parser: 'markdown' });
  await expect(formatted).toMatchFileSnapshot(PAGE);
});
