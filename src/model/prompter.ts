export interface Prompter {
  /** False if there is no terminal or the user disabled prompts. */
  readonly interactive: boolean;
  /** Concurrent calls are queued. Returns false if nobody can answer. */
  confirm(question: string): Promise<boolean>;
  /** Reads input without echoing it. Returns undefined if nobody can answer. */
  secret(question: string): Promise<string | undefined>;
  /** Reads a line, for destructive commands that ask the user to type a name. */
  text(question: string): Promise<string | undefined>;
  /** Shows a line that needs no answer, after any pending question. */
  notify?(line: string): void;
}
