/** The `mirror` key. Only one inventory of a pair has it, whichever cluster is the primary. */
export interface MirrorSettings {
  /** Path of the other inventory. */
  readonly from: string;
  /** Topic names, or prefixes followed by `*`. */
  readonly topics: readonly string[];
}
