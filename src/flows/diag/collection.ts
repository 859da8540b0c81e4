// Contents of a diagnostic archive: files, redacted as they are added, and the items that could not be collected.
import type { ArchiveEntry } from '../../bundle/archive/text-archive.js';
import { errorMessageOf } from '../../errors/app-error.js';
import type { HostName } from '../../model/cluster.js';
import type { Redactor } from '../../run/redaction.js';

export interface MissingDiagItem {
  /** Null for a cluster-wide item. */
  readonly host: HostName | null;
  readonly what: string;
  readonly reason: string;
}

export class DiagArchiveBuilder {
  readonly entries: ArchiveEntry[] = [];
  private readonly missingItems: MissingDiagItem[] = [];
  private readonly redact: Redactor;

  constructor(redact: Redactor) {
    this.redact = redact;
  }

  /** Sorted by host, then by item. */
  get missing(): readonly MissingDiagItem[] {
    const key = ({ host, what }: MissingDiagItem): string => `${host ?? ''} ${what}`;
    return this.missingItems.toSorted((a, b) => key(a).localeCompare(key(b), 'en', { numeric: true }));
  }

  addText(path: string, text: string): void {
    this.entries.push({ path: safePath(path), text: this.redact.text(text) });
  }

  addJson(path: string, value: unknown): void {
    this.entries.push({ path: safePath(path), text: `${JSON.stringify(this.redact.value(value), null, 2)}\n` });
  }

  /** Adds a JSON Lines file. A line that is not valid JSON is redacted as text. */
  addJsonLines(path: string, text: string): void {
    const lines = text.split('\n').map((line) => {
      try {
        return line === '' ? line : JSON.stringify(this.redact.value(JSON.parse(line)));
      } catch {
        return this.redact.text(line);
      }
    });
    this.entries.push({ path: safePath(path), text: lines.join('\n') });
  }

  addMissing(host: HostName | null, what: string, reason: string): void {
    this.missingItems.push({ host, what, reason: this.redact.text(reason) });
  }

  /** Runs `read`, and records the item as missing if it fails. Never rejects. */
  async attempt(host: HostName | null, subject: string, read: () => Promise<void>): Promise<void> {
    try {
      await read();
    } catch (error) {
      this.addMissing(host, subject, errorMessageOf(error));
    }
  }
}

/** Sanitizes each path segment, so that a host or file name cannot escape the archive. */
function safePath(path: string): string {
  return path
    .split('/')
    .map((part) => part.replace(/[^\w.@+-]/g, '_').replace(/^\.+$/, '_'))
    .join('/');
}
