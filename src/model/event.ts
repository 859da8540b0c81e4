// Progress events of a run. The terminal, plain text and journal outputs render them; no decision depends on them.
import type { Action, ActionResult, Stage } from './plan/action.js';
import type { HostName } from './cluster.js';

export type RunEvent =
  | {
      readonly kind: 'run-begins';
      readonly command: string;
      readonly cluster: string;
      readonly hosts: readonly HostName[];
      readonly stages: readonly Stage[];
    }
  | { readonly kind: 'stage-begins'; readonly stage: Stage }
  | { readonly kind: 'action-begins'; readonly action: Action }
  | { readonly kind: 'action-ends'; readonly action: Action; readonly result: ActionResult; readonly ms: number; readonly error?: string }
  | { readonly kind: 'bytes'; readonly host: HostName; readonly what: string; readonly sent: number; readonly total: number }
  /** Sent for each unsuccessful poll of a readiness or stop safety check. `saw` describes the observed state. */
  | {
      readonly kind: 'waiting';
      readonly waitsFor: string;
      readonly saw: string;
      readonly elapsedMs: number;
      readonly deadlineMs: number;
      /** Set while services start, when `saw` reads like a fault although nothing is wrong. */
      readonly isStartup?: true;
    }
  | { readonly kind: 'reached'; readonly waitsFor: string; readonly saw: string; readonly ms: number }
  /** The wait was abandoned because it cannot succeed; `saw` is the last observed state. */
  | { readonly kind: 'not-reached'; readonly waitsFor: string; readonly saw: string; readonly ms: number }
  | { readonly kind: 'stage-ends'; readonly stage: Stage }
  /** A phase is work that is not an action of the plan, such as `Connecting to 3 hosts`. */
  | { readonly kind: 'phase-begins' | 'phase-ends'; readonly doing: string }
  /** Progress within the phase, such as the amount downloaded. */
  | { readonly kind: 'phase-detail'; readonly detail: string }
  | { readonly kind: 'note'; readonly text: string }
  | { readonly kind: 'run-ends'; readonly exitCode: number; readonly error?: string };

export type EventSink = (event: RunEvent) => void;
