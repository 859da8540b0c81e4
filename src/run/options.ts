import type { HostName } from '../model/cluster.js';
import type { Prompter } from '../model/prompter.js';
import type { ClusterMetadata } from '../model/observed.js';
import type { EventSink } from '../model/event.js';
import type { CaRotationPolicy, ClientCaPolicy } from './pki.js';

export interface FlowOptions extends ClientCaPolicy {
  readonly inventory: string;
  /** Host names; empty means all. Restricts which hosts are changed, never which are observed. */
  readonly limit: readonly string[];
  readonly offline: boolean;
  readonly acceptNewHostKeys: boolean;
  /** Replaced hosts, whose new host key may overwrite the known one once the user accepts it. */
  readonly replacedHosts?: readonly HostName[];
  /** Rotate the Spark secret on all hosts. */
  readonly newSecret?: boolean;
  /** When to rotate the CA; defaults to `kept` (never). */
  readonly caRotation?: CaRotationPolicy;
  /** The applications whose local code is compared with what the hosts have. That of the others is not read. */
  readonly comparesCodeOf?: 'all' | readonly string[];
  readonly questions: Prompter;
  readonly sink: EventSink;
  /** Aborts on the first Ctrl-C. */
  readonly signal: AbortSignal;
  readonly env: NodeJS.ProcessEnv;
}

/** A command's result. The command logic sets `ok` and the exit code; output formatters never do. */
export interface Outcome<R extends object> {
  readonly cluster: string | null;
  readonly ok: boolean;
  readonly exitCode: number;
  readonly result: R;
  /** The Kafka metadata after a change, if verifying it has just read them. The history then needs no read of its own. */
  readonly finalMetadata?: ClusterMetadata;
}

export const successOutcome = <R extends object>(cluster: string | null, result: R): Outcome<R> => ({
  cluster,
  ok: true,
  exitCode: 0,
  result,
});
