// Renders the rules for jobs/common/src/main/java/fams/records/Rules.java.
import type { PageRankingJobSettings } from '../../../model/cluster.js';
import { sha256 } from '../../../util/sha256.js';
import { crawlerSubstrings } from './crawlers.js';
import { compileLogFormat } from '../../../model/log-format/compile.js';

let crawlers: readonly string[] | undefined;

/** One line of JSON. */
export function renderRules({ rules, zone }: PageRankingJobSettings): string {
  if (rules === undefined) return JSON.stringify({ formats: ['article'], zone });
  const { countsCrawlers, logFormat, ...lists } = rules;
  const dropsCrawlers = !countsCrawlers && rules.formats.includes('access-log');
  return JSON.stringify({
    ...lists,
    ...(logFormat !== undefined && compileLogFormat(logFormat)),
    zone,
    crawlers: dropsCrawlers ? (crawlers ??= crawlerSubstrings()) : [],
  });
}

/** Covers what the inventory says, and not the list of crawlers, which changes with fams-ops. */
export const rulesDigestOf = ({ rules }: PageRankingJobSettings): string => sha256(JSON.stringify(rules ?? null));
