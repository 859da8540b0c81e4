// Turns the regular expressions of the crawler-user-agents package into plain strings, which the calculator finds in one pass.
import { createRequire } from 'node:module';
import { z } from 'zod';

/** Stands for the start or the end of a user agent; see Substrings.java. */
const ANCHOR = '\n';
/** Stands for what a plain string cannot match. */
const GAP = '\0';
/** The probes of load balancers, which the package lacks. */
const HEALTH_CHECKS = ['kube-probe/', 'ELB-HealthChecker/', 'GoogleHC/', 'Envoy/HC', 'Consul Health Check', 'Amazon-Route53-Health-Check'];
/** These entries of the package also match what people use: Sogou's browsers, two in-app browsers and a build of Android 15. */
const CORRECTIONS = new Map([
  ['Sogou', ['Sogou ']],
  ['Viber', [`${ANCHOR}Viber`]],
  ['MetaIAB Facebook', []],
  ['AP3A.240617.008', []],
]);
const TOKEN = /(?<atom>\\.|\[[^\]]*\]|\([^()]*\)|.)(?<quantifier>[*+?]|\{[^}]*\})?/g;

/** The texts that a pattern without nested groups matches. */
function expand(pattern: string): readonly string[] {
  const finished: string[] = [];
  let texts: readonly string[] = [''];
  for (const { groups: { atom = '', quantifier } = {} } of pattern.matchAll(TOKEN)) {
    if (atom === '|') finished.push(...texts);
    const endings = quantifier === undefined ? alternativesOf(atom) : [GAP];
    texts = atom === '|' ? [''] : texts.flatMap((text) => endings.map((ending) => text + ending));
  }
  return [...finished, ...texts];
}

function alternativesOf(atom: string): readonly string[] {
  if (atom === '^' || atom === '$') return [ANCHOR];
  if (atom.startsWith('(')) return expand(atom.slice(1, -1));
  if (/^\[[A-Za-z]+\]$/.test(atom)) return atom.slice(1, -1).split('');
  return /^(?:\[|\.|\\\w)/.test(atom) ? [GAP] : [atom.slice(-1)];
}

const longestPartOf = (text: string): string => text.split(GAP).reduce((longest, part) => (part.length > longest.length ? part : longest));

/** A user agent that contains one of these belongs to a crawler or a tool. Loaded on demand, because the package has 540 kB. */
export function crawlerSubstrings(): readonly string[] {
  const crawlers = z.array(z.object({ pattern: z.string() })).parse(createRequire(import.meta.url)('crawler-user-agents'));
  const listed = crawlers.flatMap(({ pattern }) => expand(pattern).map(longestPartOf));
  return [...new Set([...listed.flatMap((text) => CORRECTIONS.get(text) ?? text), ...HEALTH_CHECKS])];
}
