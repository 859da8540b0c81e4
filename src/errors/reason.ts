export const errorMessageOf = (thrown: unknown): string => (thrown instanceof Error ? thrown.message : String(thrown));

/** The message without its final period, for use inside another sentence. */
export const errorReasonOf = (thrown: unknown): string => errorMessageOf(thrown).replace(/\.$/, '');

export const hasErrorCode = (error: unknown, ...codes: readonly string[]): boolean =>
  error instanceof Error && 'code' in error && codes.includes(String(error.code));
