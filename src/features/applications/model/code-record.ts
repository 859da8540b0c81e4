// The record of where each application's deployed code came from. Every host has a copy, and no service watches it.
import { z } from 'zod';
import type { Cluster, ComponentName, Host } from '../../../model/cluster.js';
import type { FactsByHost } from '../../../model/facts.js';
import { applicationComponentOf } from '../../../model/queries/applications.js';
import { hostDirsOf } from '../../../service-files/paths.js';
import { tryParseJson } from '../../../util/json.js';
import { textOnHost } from './state.js';

const FORMAT = 1;
/** Every command reads the file. */
const MAX_SUPERSEDED = 20;

const entrySchema = z.object({
  name: z.string(),
  /** Orders the copies of the entry. It is raised under the cluster lock. */
  sequence: z.int(),
  /** Covers the code and its dependencies. */
  digest: z.string(),
  superseded: z.array(z.string()),
  /** `user@machine` */
  by: z.string(),
  /** A hash of the machine, the user, and the paths of the inventory and the code's repository. */
  checkout: z.string(),
  /** The inventory's file name. Releases before 0.11.0 record none. */
  inventory: z.string().optional(),
  /** See `CodeCheckout`. The commit becomes an argument of git. */
  git: z.object({ commit: z.string().regex(/^[\da-f]{40,64}$/), branch: z.string().nullable(), hasEdits: z.boolean() }).nullable(),
});

const recordSchema = z.object({ format: z.literal(FORMAT), applications: z.array(entrySchema) });

export type DeployedCode = Readonly<z.infer<typeof entrySchema>>;
export type CodeOrigin = Omit<DeployedCode, 'sequence' | 'superseded'>;

export const codeRecordPath = (cluster: Cluster, host: Host): string => `${hostDirsOf(cluster, host).conf}/deployed-code.json`;

/** By application. Merges the copies, because a host may have been down or replaced; a damaged one counts as empty. */
export function deployedCodeOf(cluster: Cluster, facts: FactsByHost): ReadonlyMap<string, DeployedCode> {
  const entries = cluster.hosts.flatMap((host) => {
    const text = textOnHost(facts.get(host.name), codeRecordPath(cluster, host));
    return recordSchema.safeParse(tryParseJson(text ?? '')).data?.applications ?? [];
  });
  return new Map(entries.toSorted((a, b) => a.sequence - b.sequence).map((entry) => [entry.name, entry]));
}

export const recordedApplicationsOf = (cluster: Cluster, facts: FactsByHost): readonly ComponentName[] =>
  [...deployedCodeOf(cluster, facts).keys()].map(applicationComponentOf);

export function formatCodeRecord(deployed: ReadonlyMap<string, DeployedCode>, updates: readonly CodeOrigin[]): string {
  const entries = new Map(deployed);
  for (const update of updates) {
    const last = deployed.get(update.name);
    const superseded = last === undefined ? [] : [...last.superseded, last.digest].filter((digest) => digest !== update.digest);
    entries.set(update.name, { ...update, sequence: (last?.sequence ?? 0) + 1, superseded: superseded.slice(-MAX_SUPERSEDED) });
  }
  const applications = [...entries.keys()].toSorted().map((name) => entries.get(name));
  return `${JSON.stringify({ format: FORMAT, applications })}\n`;
}
