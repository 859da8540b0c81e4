// Archive inspection identifies valid bundles and rejects unsafe, wrong or corrupt ones.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { create } from 'tar';
import { describe, expect, it } from 'vitest';
import { inspectArchive } from '../../../../src/bundle/archive/inspection.js';
import { kafkaProduct } from '../../../../src/bundle/products/kafka.js';
import { AppError } from '../../../../src/errors/app-error.js';
import { archiveOf, END, EXPECTED, GOOD, scratch, tarOf, TOP, type RawEntry } from '../archives.js';

const sha256 = (text: string | Buffer): string => createHash('sha256').update(text).digest('hex');
const goodWith = (...more: readonly RawEntry[]): string => archiveOf([...GOOD, ...more]);

async function refusalOf(path: string, expected: Parameters<typeof inspectArchive>[2] = EXPECTED): Promise<string> {
  const thrown: unknown = await inspectArchive(kafkaProduct, path, expected).catch((error: unknown) => error);
  expect(thrown).toBeInstanceOf(AppError);
  const { code, exitCode, message, where, todo } = thrown as AppError;
  expect({ code, exitCode, where }).toEqual({ code: 'BUNDLE_REFUSED', exitCode: 5, where: { file: path } });
  expect(todo).not.toHaveLength(0);
  return message;
}

describe('a valid archive', () => {
  it('is identified by its top-level directory and a reproducible digest', async () => {
    const path = archiveOf(GOOD);
    const lines = [
      `bin/kafka-run-class.sh 755 ${sha256('#!/bin/sh\n')}\n`,
      `config/server.properties 644 ${sha256('broker.id=0\n')}\n`,
      `libs/${TOP}.jar 644 ${sha256('not really a jar')}\n`,
    ];
    expect(await inspectArchive(kafkaProduct, path, EXPECTED)).toEqual({
      name: 'kafka',
      directory: TOP,
      scala: '2.10',
      version: '0.8.2.1',
      digest: sha256(lines.join('')),
      sha256: sha256(readFileSync(path)),
      bytes: statSync(path).size,
      sha512: createHash('sha512').update(readFileSync(path)).digest('hex'),
      oldLibraries: [],
    });
  });

  it('has the same digest regardless of entry order and compression', async () => {
    const { digest } = await inspectArchive(kafkaProduct, archiveOf(GOOD), EXPECTED);
    for (const other of [tarOf([...GOOD].reverse()), gzipSync(tarOf(GOOD.slice(1)), { level: 1 }), tarOf(GOOD.map(dotted))])
      expect((await inspectArchive(kafkaProduct, archiveOf(other), EXPECTED)).digest).toBe(digest);
  });

  it('has a different digest if a byte, a mode or a name changes', async () => {
    const digests = await Promise.all(
      [{}, { content: '#!/bin/sh\n\n' }, { mode: 0o711 }, { path: `${TOP}/bin/kafka-topics.sh`, content: '#!/bin/sh\n' }].map(
        async (change, i) => {
          const run = { ...GOOD[1], path: `${TOP}/bin/kafka-run-class.sh`, ...change };
          return (await inspectArchive(kafkaProduct, i < 3 ? archiveOf([run, ...GOOD.slice(2)]) : goodWith(run), EXPECTED)).digest;
        },
      ),
    );
    expect(new Set(digests).size).toBe(4);
  });

  it('may contain internal links in any order', async () => {
    const path = goodWith(
      { path: `${TOP}/libs/current.jar`, type: '2', link: '../bin/../libs/later/kafka.jar' },
      { path: `${TOP}/libs/later`, type: '2', link: '.' },
      { path: `${TOP}/libs/same.jar`, type: '1', link: `${TOP}/libs/${TOP}.jar` },
    );
    await expect(inspectArchive(kafkaProduct, path, EXPECTED)).resolves.toMatchObject({ directory: TOP });
  });

  it('may be written by the tar library, including long names', async () => {
    const dir = scratch();
    for (const part of ['bin', 'libs', 'config']) mkdirSync(join(dir, TOP, part), { recursive: true });
    writeFileSync(join(dir, TOP, 'bin/kafka-run-class.sh'), '#!/bin/sh\n', { mode: 0o755 });
    writeFileSync(join(dir, TOP, `libs/${TOP}.jar`), Buffer.alloc(3_000_000, 7));
    writeFileSync(join(dir, TOP, `config/${'long-name-'.repeat(20)}`), 'x');
    symlinkSync(`${TOP}.jar`, join(dir, TOP, 'libs/kafka.jar'));
    const file = join(dir, 'a.tgz');
    await create({ file, cwd: dir, gzip: true }, [TOP]);
    const first = await inspectArchive(kafkaProduct, file, EXPECTED);
    await create({ file: join(dir, 'b.tar'), cwd: dir, portable: true }, [TOP]);
    expect((await inspectArchive(kafkaProduct, join(dir, 'b.tar'), EXPECTED)).digest).toBe(first.digest);
  });

  it('is inspected without being extracted', async () => {
    const path = archiveOf(GOOD);
    await inspectArchive(kafkaProduct, path, EXPECTED);
    expect(existsSync(join(path, '..', TOP))).toBe(false);
  });
});

const dotted = (entry: RawEntry): RawEntry => ({ ...entry, path: `./${entry.path}` });

describe('rejects unsafe entries:', () => {
  const evil: readonly (readonly [string, readonly RawEntry[], string])[] = [
    ['..', [{ path: `${TOP}/../../etc/cron` }], `entry "${TOP}/../../etc/cron": its path contains ".."`],
    ['absolute', [{ path: '/etc/passwd' }], 'entry "/etc/passwd": its path is absolute'],
    ['a . segment', [{ path: `${TOP}/bin/./x` }], 'its path is not normalized'],
    ['a newline', [{ path: `${TOP}/bin/a\nb` }], String.raw`entry "${TOP}/bin/a\nb": its name contains a space`],
    ['an escape sequence', [{ path: `${TOP}/\u001b[2J` }], String.raw`entry "${TOP}/\u001b[2J": its name`],
    [
      'two top-level directories',
      [{ path: 'other/x' }],
      `entry "other/x": it is outside ${TOP}, and a bundle must have a single top-level directory`,
    ],
    ['a top-level file', [{ path: 'README' }], `entry "README": it is outside ${TOP}`],
    ['a device', [{ path: `${TOP}/null`, type: '3' }], `entry "${TOP}/null": it is a character device`],
    ['a block device', [{ path: `${TOP}/disk`, type: '4' }], `entry "${TOP}/disk": it is a block device`],
    ['a pipe', [{ path: `${TOP}/pipe`, type: '6' }], `entry "${TOP}/pipe": it is a named pipe`],
    ['an unknown type', [{ path: `${TOP}/x`, type: 'Q' }], 'of unsupported type'],
    ['a sparse file', [{ path: `${TOP}/x`, type: 'S' }], 'of unsupported type'],
    [
      'a symlink to the outside',
      [{ path: `${TOP}/out`, type: '2', link: '../../etc' }],
      `entry "${TOP}/out": it is a symbolic link to "../../etc", which is outside the top-level directory`,
    ],
    ['a symlink to a sibling directory', [{ path: `${TOP}/out`, type: '2', link: '../other' }], 'which is outside the top-level directory'],
    ['an absolute link', [{ path: `${TOP}/out`, type: '2', link: '/etc' }], 'it is a symbolic link to the absolute path "/etc"'],
    [
      'a chain of links',
      [
        { path: `${TOP}/a/b/up`, type: '2', link: '../..' },
        { path: `${TOP}/chain`, type: '2', link: 'a/b/up/../x' },
      ],
      `entry "${TOP}/chain": it is a symbolic link to "a/b/up/../x", which is outside the top-level directory`,
    ],
    [
      'a loop of links',
      [
        { path: `${TOP}/a`, type: '2', link: 'b' },
        { path: `${TOP}/b`, type: '2', link: 'a' },
      ],
      'loops or has too many levels',
    ],
    [
      'a file below a symlink',
      [{ path: `${TOP}/d`, type: '2', link: 'bin' }, { path: `${TOP}/d/kafka-run-class.sh` }],
      `its parent ${TOP}/d is a symbolic link, not a directory`,
    ],
    ['a hard link outside', [{ path: `${TOP}/h`, type: '1', link: '/etc/passwd' }], 'it is a hard link to "/etc/passwd"'],
    ['a hard link with ..', [{ path: `${TOP}/h`, type: '1', link: `${TOP}/../../x` }], 'it is a hard link to'],
    [
      'a hard link to a later entry',
      [{ path: `${TOP}/h`, type: '1', link: `${TOP}/z` }, { path: `${TOP}/z` }],
      'not an earlier file in the archive',
    ],
    [
      'a hard link to a link',
      [
        { path: `${TOP}/s`, type: '2', link: 'bin' },
        { path: `${TOP}/h`, type: '1', link: `${TOP}/s` },
      ],
      'not an earlier file in the archive',
    ],
    ['a hard link with content', [{ path: `${TOP}/h`, type: '1', link: `${TOP}/libs/${TOP}.jar`, content: 'x' }], 'Link entry with a body'],
    ['the same file twice', [{ path: `${TOP}/config/server.properties` }], 'it would overwrite an earlier file with the same path'],
    [
      'a directory over a file',
      [{ path: `${TOP}/config/server.properties/`, type: '5', mode: 0o755 }],
      'it would overwrite an earlier file',
    ],
    ['a link over a file', [{ path: `${TOP}/config/server.properties`, type: '2', link: 'x' }], 'it would overwrite an earlier file'],
    ['set-user-id', [{ path: `${TOP}/bin/su`, mode: 0o4755 }], `entry "${TOP}/bin/su": it has the setuid or setgid bit`],
    ['an unreadable file', [{ path: `${TOP}/bin/x`, mode: 0o200 }], 'it is not accessible to its owner (mode 200)'],
    [
      'a sparse file in a pax header',
      [{ path: 'x', type: 'x', content: '21 GNU.sparse.size=0\n26 GNU.sparse.numblocks=1\n22 GNU.sparse.map=0,0\n' }, { path: `${TOP}/x` }],
      'it contains a sparse file',
    ],
    [
      'an absolute path in a pax header',
      [{ path: 'x', type: 'x', content: '18 path=/etc/cron\n' }, { path: `${TOP}/x` }],
      'entry "/etc/cron": its path is absolute',
    ],
  ];
  it.each(evil)('%s', async (_what, entries, message) => {
    expect(await refusalOf(goodWith(...entries))).toContain(message);
  });

  it('too many entries', async () => {
    const many = Array.from({ length: 20_001 }, (_, i) => ({ path: `${TOP}/f${i}` }));
    expect(await refusalOf(goodWith(...many))).toContain('exceeds the limit of 20000 entries');
  });
});

describe('rejects the wrong software:', () => {
  const without = (name: string): string => archiveOf(GOOD.filter(({ path }) => !path.includes(name)));
  const renamed = (top: string): string => archiveOf(GOOD.map((entry) => ({ ...entry, path: entry.path.replaceAll(TOP, top) })));

  it('a different Kafka or Scala version', async () => {
    const message = await refusalOf(renamed('kafka_2.11-0.8.2.2'));
    expect(message).toContain('it contains kafka_2.11-0.8.2.2, but the inventory requires kafka_2.10-0.8.2.1');
    await expect(
      inspectArchive(kafkaProduct, renamed('kafka_2.11-0.8.2.2'), { ...EXPECTED, scala: '2.11', version: '0.8.2.2' }),
    ).resolves.toMatchObject({
      scala: '2.11',
      version: '0.8.2.2',
    });
  });

  it('a jar that does not match the directory name', async () => {
    const swapped = GOOD.map((entry) => ({ ...entry, path: entry.path.replace(`libs/${TOP}.jar`, 'libs/kafka_2.10-0.8.1.1.jar') }));
    expect(await refusalOf(archiveOf(swapped))).toContain(`${TOP}/libs/${TOP}.jar is missing (found kafka_2.10-0.8.1.1.jar instead)`);
  });

  it.each([
    ['kafka-run-class.sh', `${TOP}/bin/kafka-run-class.sh is missing`],
    ['libs/', `${TOP}/libs is missing or contains no jars`],
  ])('an archive without %s', async (name, message) => expect(await refusalOf(without(name))).toContain(message));

  it('a kafka-run-class.sh that is not executable', async () => {
    const plain = GOOD.map((entry) => ({ ...entry, mode: entry.type === '5' ? 0o755 : 0o644 }));
    expect(await refusalOf(archiveOf(plain))).toContain('bin/kafka-run-class.sh is not executable');
  });

  it('an unexpected top-level directory', async () => {
    expect(await refusalOf(renamed('kafka-0.8.2.1-src'))).toContain(
      'its top-level directory is "kafka-0.8.2.1-src", not kafka_<scala>-<version>',
    );
  });

  it('a different SHA-256, which is reported before any problem with the content', async () => {
    const message = await refusalOf(archiveOf(Buffer.from('x')), { ...EXPECTED, sha256: 'A'.repeat(64) });
    expect(message).toContain(`its SHA-256 is ${sha256('x')}, but the inventory specifies ${'A'.repeat(64)}`);
    const good = archiveOf(GOOD);
    await inspectArchive(kafkaProduct, good, { ...EXPECTED, sha256: sha256(readFileSync(good)).toUpperCase() });
  });
});

describe('rejects corrupt archives:', () => {
  const intact = gzipSync(tarOf(GOOD));
  const flipped = Buffer.from(intact);
  flipped.writeUInt8((flipped[60] ?? 0) ^ 0xff, 60);
  const badHeader = tarOf(GOOD);
  badHeader.write('X', 512);

  it.each<[string, Buffer, string]>([
    ['empty', Buffer.alloc(0), 'it is not a tar or tar.gz file'],
    ['a web page', Buffer.from('<html>Not found</html>'.repeat(100)), 'it is an HTML page, not an archive'],
    ['a compressed web page', gzipSync('<html>Not found</html>'.repeat(100)), 'it is not a tar or tar.gz file'],
    ['truncated gzip', intact.subarray(0, intact.length - 20), 'its gzip data is corrupt'],
    ['gzip with a flipped byte', flipped, 'its gzip data is corrupt'],
    ['gzip with trailing text', Buffer.concat([intact, Buffer.from('tail')]), 'its gzip data is corrupt'],
    ['gzip with trailing zeros', Buffer.concat([intact, Buffer.alloc(4)]), 'it has 4 trailing bytes after its gzip data'],
    ['compressed twice', gzipSync(intact), 'it is compressed twice'],
    ['tar truncated inside a file', tarOf(GOOD).subarray(0, 1024 + 300), 'it is corrupt: Truncated input'],
    ['tar truncated between files', tarOf(GOOD, Buffer.alloc(0)), 'it is truncated (no end-of-archive marker)'],
    ['tar with half an end marker', tarOf(GOOD, Buffer.alloc(512)), 'it is truncated (no end-of-archive marker)'],
    ['a changed header', badHeader, 'it is corrupt: checksum failure'],
    [
      'an entry after half an end marker',
      Buffer.concat([tarOf(GOOD, Buffer.alloc(512)), tarOf([{ path: `${TOP}/late` }])]),
      'an entry that follows the end-of-archive marker',
    ],
    ['only an end marker', END, 'it is not a tar or tar.gz file'],
  ])('%s', async (_what, bytes, message) => {
    expect(await refusalOf(archiveOf(bytes))).toContain(message);
  });

  it('headers that declare an excessive size', async () => {
    const entries = tarOf([...GOOD, { path: `${TOP}/huge`, size: 3 * 1024 ** 3 }]);
    expect(await refusalOf(archiveOf(entries))).toContain('it extracts to more than 2 GiB');
  });

  it('a decompression bomb', async () => {
    const zeros = gzipSync(Buffer.alloc(1 << 26));
    const bomb = Buffer.concat([intact, ...Array.from({ length: 40 }, () => zeros)]);
    expect(bomb.length).toBeLessThan(4 << 20);
    expect(await refusalOf(archiveOf(bomb))).toContain('it extracts to more than 2 GiB');
  });
});

it('can be interrupted', async () => {
  const thrown: unknown = await inspectArchive(kafkaProduct, archiveOf(GOOD), EXPECTED, { signal: AbortSignal.abort() }).catch(
    (error: unknown) => error,
  );
  expect(thrown).toMatchObject({ code: 'INTERRUPTED', exitCode: 130 });
});
