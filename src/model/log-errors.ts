/** Log lines that a healthy service never writes. Only the tail of the log is searched. */
export interface LogErrors {
  /** False if the log is missing or unreadable. */
  readonly readable: boolean;
  readonly count: number;
  readonly newest: string | null;
}
