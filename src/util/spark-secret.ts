// Pure: masks Spark secrets in the output of hosts. Secrets are recognized by their form, because the operator's machine does not hold the
// secret, and a log can hold one that has since been rotated.

const MASK = '***';
/** The length of the hexadecimal part of a secret. */
const DIGITS = 64;
const VERSION_PREFIX = 'v2-';
/** Text that precedes a secret in a URL of Spark 1.3.1, and in a printed SparkConf. Secrets of fams-ops 0.4.0 have no version prefix. */
const CONTEXTS = ['sparkHttpUser:', ...['=', ',', ' -> '].map((separator) => `spark.authenticate.secret${separator}`)];

const escaped = (text: string): string => text.replaceAll('.', '\\.');
/** After a context, part of a secret matches too, because a line may have been cut off. */
const SECRET = new RegExp(
  `(${CONTEXTS.map(escaped).join('|')})(?:${VERSION_PREFIX})?[0-9a-f]{1,${DIGITS}}|(?<![\\w.-])${VERSION_PREFIX}[0-9a-f]{${DIGITS}}(?![0-9a-f])`,
  'g',
);

export const maskSparkSecrets = (text: string): string =>
  text.replace(SECRET, (_secret, context: string | undefined) => `${context ?? ''}${MASK}`);

/** All other bytes stay as they are, whatever their encoding. */
export const maskSparkSecretBytes = (bytes: Buffer): Buffer => Buffer.from(maskSparkSecrets(bytes.toString('latin1')), 'latin1');

/** The end of a text that more output could turn into a secret or its context: a word, or a word and an arrow. */
const OPEN_END = /[\w.:=,-]+(?: | -| ->| -> [\w-]*)?$/;
/** Longer than any context with its secret. */
const MAX_HELD_BYTES = 256;

/** Masks a stream, in which a secret may span two chunks. Holds back only the end of an unfinished line. */
export class SparkSecretMasker {
  private held = '';

  add(chunk: Uint8Array): Buffer {
    const text = this.held + Buffer.from(chunk).toString('latin1');
    const open = OPEN_END.exec(text.slice(-MAX_HELD_BYTES))?.[0] ?? '';
    let cut = text.length - open.length;
    for (const { index, 0: secret } of text.matchAll(SECRET)) if (index < cut && cut < index + secret.length) cut = index;
    this.held = text.slice(cut);
    return Buffer.from(maskSparkSecrets(text.slice(0, cut)), 'latin1');
  }

  /** Returns the bytes that were held back. */
  end(): Buffer {
    return Buffer.from(maskSparkSecrets(this.held), 'latin1');
  }
}
