export type RiskName = 'downtime' | 'min-isr' | 'quorum' | 'data-loss' | 'programs' | 'older-release' | 'unblock-writes' | 'split-brain';

/** The operator must accept each risk by name: `--allow downtime`. */
export interface Risk {
  readonly name: RiskName;
  readonly detail: string;
  /** True if waiting does not help, as with the only replica or quorum member. False while another instance is recovering. */
  readonly lasting: boolean;
  /** Time after which the risk expires and the stop is safe. If absent, the risk remains until its cause is gone. */
  readonly passesMs?: number;
  /** A way to remove the risk, if waiting is not enough. */
  readonly remedy?: string;
}
