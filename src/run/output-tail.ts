// Keeps only the tail of an application's output, which may be unbounded.

const MAX_BYTES = 64 * 1024;

export class OutputTail {
  truncated = false;
  private chunks: Uint8Array[] = [];
  private bytes = 0;

  add(chunk: Uint8Array): void {
    this.chunks.push(chunk);
    this.bytes += chunk.length;
    if (this.bytes > 2 * MAX_BYTES) this.truncate();
  }

  /** If the output was truncated, the text starts at a line boundary. */
  text(): string {
    this.truncate();
    const text = Buffer.concat(this.chunks).toString('utf8');
    return this.truncated ? text.slice(text.indexOf('\n') + 1) : text;
  }

  private truncate(): void {
    const all = Buffer.concat(this.chunks);
    this.truncated ||= all.length > MAX_BYTES;
    this.chunks = [all.subarray(-MAX_BYTES)];
    this.bytes = Math.min(all.length, MAX_BYTES);
  }
}
