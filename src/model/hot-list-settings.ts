// The calculator's settings for record formats, page filters and its HTTP port.

export const RECORD_FORMATS = ['article', 'access-log', 'json'] as const;

export interface HotListRules {
  readonly formats: readonly (typeof RECORD_FORMATS)[number][];
  /** Patterns in which `*` stands for any text. Empty includes all pages. */
  readonly include: readonly string[];
  readonly exclude: readonly string[];
  /** The query parameters that belong to a page's name. */
  readonly parameters: readonly string[];
  /** In lower case, without the dot. */
  readonly staticExtensions: readonly string[];
  readonly countsCrawlers: boolean;
}

export interface HotListPublishing {
  readonly port: number;
  /** As browsers send them in the Origin header. */
  readonly origins: readonly string[];
}
