// Splits the output of a host into the lines of a log.

/** In UTF-16 code units; far more than a healthy service writes. */
export const MAX_LOG_LINE_LENGTH = 1 << 16;
export const TRUNCATION_SUFFIX = ` ... (truncated by fams-ops: line exceeds ${MAX_LOG_LINE_LENGTH} characters)`;

/** Splits a byte stream into lines of limited length, in linear time: a log may contain a line that never ends. */
export class LogLineSplitter {
  private readonly decoder = new TextDecoder();
  private readonly emit: (line: string) => void;
  private parts: string[] = [];
  private length = 0;
  /** True once the current line has been emitted in truncated form. */
  private isTruncated = false;

  constructor(emit: (line: string) => void) {
    this.emit = emit;
  }

  add(bytes: Uint8Array): void {
    const text = this.decoder.decode(bytes, { stream: true });
    let from = 0;
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      this.extend(text.slice(from, end));
      this.endLine();
      from = end + 1;
    }
    this.extend(text.slice(from));
  }

  end(): void {
    this.extend(this.decoder.decode());
    if (this.length > 0 || this.isTruncated) this.endLine();
  }

  private extend(text: string): void {
    if (this.isTruncated || text === '') return;
    const remaining = MAX_LOG_LINE_LENGTH - this.length;
    this.parts.push(text.slice(0, remaining));
    this.length += Math.min(text.length, remaining);
    if (text.length <= remaining) return;
    // Emit the truncated line now, because its newline may never arrive.
    this.emit(this.parts.join('') + TRUNCATION_SUFFIX);
    this.isTruncated = true;
    this.parts = [];
    this.length = 0;
  }

  private endLine(): void {
    if (!this.isTruncated) this.emit(this.parts.join(''));
    this.isTruncated = false;
    this.parts = [];
    this.length = 0;
  }
}
