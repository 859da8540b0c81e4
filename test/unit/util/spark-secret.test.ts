import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { generatedSecret } from '../../../src/apply/new-secret.js';
import { maskSparkSecrets, SparkSecretMasker } from '../../../src/util/spark-secret.js';

const SECRET = generatedSecret.text.trim();
/** As fams-ops 0.4.0 generated it. */
const UNPREFIXED = SECRET.slice('v2-'.length);

const MASKED: readonly (readonly [text: string, masked: string])[] = [
  [
    `401 for URL: http://sparkHttpUser:${SECRET}@10.0.0.1:7100/jars/a.jar`,
    '401 for URL: http://sparkHttpUser:***@10.0.0.1:7100/jars/a.jar',
  ],
  [`http://sparkHttpUser:${UNPREFIXED}@h1`, 'http://sparkHttpUser:***@h1'],
  [`cut off: http://sparkHttpUser:${SECRET.slice(0, 40)}`, 'cut off: http://sparkHttpUser:***'],
  [`spark.authenticate.secret=${UNPREFIXED}`, 'spark.authenticate.secret=***'],
  [`(spark.authenticate.secret,${UNPREFIXED})`, '(spark.authenticate.secret,***)'],
  [`Map(spark.authenticate.secret -> ${UNPREFIXED})`, 'Map(spark.authenticate.secret -> ***)'],
  [`Expected [${SECRET}] but received [${SECRET}]`, 'Expected [***] but received [***]'],
];

describe('maskSparkSecrets', () => {
  it.each(MASKED)('masks secret %#', (text, masked) => {
    expect(maskSparkSecrets(text)).toBe(masked);
  });

  it('keeps checksums, and names that only resemble a secret', () => {
    const text = `${UNPREFIXED}  spark.secret\norders-${SECRET} v2-${UNPREFIXED.slice(32)} ${SECRET}0`;
    expect(maskSparkSecrets(text)).toBe(text);
  });
});

describe('SparkSecretMasker', () => {
  it('masks a stream wherever its chunks end, and keeps all other bytes', async () => {
    const lines = fc.array(fc.constantFrom(...MASKED, ['\xff\xe9 v2', '\xff\xe9 v2'], ['x'.repeat(300), 'x'.repeat(300)]));
    await fc.assert(
      fc.property(lines, fc.constantFrom('\n', ' ', ','), fc.array(fc.nat(40), { size: 'large' }), (chosen, separator, lengths) => {
        const bytes = Buffer.from(chosen.map(([text]) => text).join(separator), 'latin1');
        let at = 0;
        const chunks = lengths.map((length) => bytes.subarray(at, (at += length)));
        const masker = new SparkSecretMasker();
        const output = [...chunks, bytes.subarray(at)].map((chunk) => masker.add(chunk));
        expect(Buffer.concat([...output, masker.end()]).toString('latin1')).toBe(chosen.map(([, masked]) => masked).join(separator));
      }),
    );
  });

  it('does not delay a complete line', () => {
    expect(new SparkSecretMasker().add(Buffer.from('page1 v2-\nnext')).toString()).toBe('page1 v2-\n');
  });
});
