// Simulates midnight through time zones, and verifies published rankings against their offsets.
import { listed, Recount, type RankingDocument } from '../clients/recount.js';

const DAY_S = 86_400;

/** A time zone (at most ±12 h) in which midnight is `seconds` from now, and that instant. */
export function midnightIn(seconds: number): { readonly zone: string; readonly at: number } {
  const at = Math.ceil(Date.now() / 1000) + seconds;
  const ofDay = at % DAY_S;
  const offset = ofDay > DAY_S / 2 ? DAY_S - ofDay : -ofDay;
  const two = (amount: number): string => String(Math.floor(amount)).padStart(2, '0');
  const size = Math.abs(offset);
  return { zone: `${offset < 0 ? '-' : '+'}${two(size / 3600)}:${two((size / 60) % 60)}:${two(size % 60)}`, at: at * 1000 };
}

export interface DaySummary {
  readonly day: string;
  readonly documents: number;
  readonly records: number;
  readonly offsets: RankingDocument['offsets'];
}

/**
 * Recounts every document from the records in its offset ranges. Documents are processed in publication order, so each record is added
 * once; a document whose offsets go back is recounted from the start.
 * @param isLate whether a record is from before that day
 * @throws Error for the first document that does not match
 */
export function verifyDocuments(
  documents: readonly RankingDocument[],
  log: readonly (readonly string[])[],
  isLate: (day: string, partition: number, offset: number) => boolean = () => false,
): readonly DaySummary[] {
  const days: DaySummary[] = [];
  let counted = new Recount();
  let at: Record<string, number> = {};
  let begins = '';
  for (const document of documents) {
    const entries = Object.entries(document.offsets);
    const from = JSON.stringify([document.day, entries.map(([, one]) => one.from)]);
    const back = entries.some(([partition, { next }]) => next < (at[partition] ?? 0));
    if (from !== begins || back) {
      counted = new Recount();
      at = Object.fromEntries(entries.map(([partition, one]) => [partition, one.from]));
    }
    for (const [partition, { next }] of entries) {
      for (let offset = at[partition] ?? 0; offset < next; offset++) {
        const line = log[Number(partition)]?.[offset];
        if (line === undefined) throw new Error(`${partition}/${offset} is not in the topic, and ${document.batchTime} counts it`);
        if (!isLate(document.day, Number(partition), offset)) counted.add(line);
      }
      at[partition] = next;
    }
    const expected = [counted.records, counted.malformed, counted.pages()];
    const actual = [document.records, document.malformed, listed(document)];
    if (JSON.stringify(expected) !== JSON.stringify(actual))
      throw new Error(
        `${document.batchTime} of epoch ${document.epoch} reports\n${JSON.stringify(actual)}\nbut its offsets contain\n${JSON.stringify(expected)}`,
      );
    const { day, records, offsets } = document;
    const last = days.at(-1);
    const continues = last !== undefined && from === begins && !back;
    if (continues) days.pop();
    days.push({ day, documents: (continues ? last.documents : 0) + 1, records, offsets });
    begins = from;
  }
  return days;
}
