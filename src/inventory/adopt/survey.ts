// The input and output of `init --bootstrap-server`, which declares the topics and users of an existing cluster.
import type { Acl, ClientQuota } from '../../model/acls.js';
import { escapeInvisibleChars } from '../../util/text.js';

type Config = Readonly<Record<string, string>>;

export interface SurveyedTopic {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly config: Config;
  /** The values of the other configs, which come from the broker or from Kafka. */
  readonly inherited: Config;
}

export interface ClusterSurvey {
  readonly topics: readonly SurveyedTopic[];
  /** The `inherited` of every topic that could be read, selected or not. */
  readonly defaults: readonly Config[];
  readonly groups: readonly string[];
  /** Null if they could not be read. */
  readonly acls: readonly Acl[] | null;
  readonly quotas: readonly ClientQuota[];
  readonly unread: readonly Difference[];
}

/** A way in which the new cluster would differ from the old one. */
export interface Difference {
  readonly what: string;
  /** The topics, ACLs or quotas concerned. */
  readonly items: readonly string[];
  readonly todo: string;
}

export const differenceIfAny = (what: string, items: readonly string[], todo: string): readonly Difference[] =>
  items.length === 0 ? [] : [{ what, items, todo }];

/** Names from the other cluster may contain any character. */
export const differenceLines = ({ what, items, todo }: Difference): readonly string[] =>
  [`- ${what}:`, ...items.map((item) => `    ${item}`), `  ${todo}`].map(escapeInvisibleChars);
