// Generates the README's terminal session.
import { chmod, copyFile, mkdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, it } from 'vitest';
import { startBed, type Bed } from '../../test/support/bed/bed.js';
import { fillCache } from '../../test/support/clients/kafka-jars.js';
import { KAFKA_4 } from '../../test/support/bed/streaming-generations.js';
import { animation } from './animation.js';
import { Recording } from './recording.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const PICTURES = join(ROOT, 'docs', 'pictures');
const PROGRAM = join(ROOT, 'bin', 'run.js');

let bed: Bed;
/** A directory for PATH that contains the fams-ops command. */
let commands: string;

beforeAll(async () => {
  await fillCache(KAFKA_4);
  bed = await startBed({ hosts: 3, rootfs: 'systemd', jvm: 'untuned' });
  const key = join(bed.home, '.ssh', 'id_ed25519');
  await mkdir(dirname(key), { recursive: true, mode: 0o700 });
  await copyFile(bed.keyFile, key);
  await chmod(key, 0o600);
  commands = join(bed.dir, 'bin');
  await mkdir(commands);
  await symlink(PROGRAM, join(commands, 'fams-ops'));
  await mkdir(PICTURES, { recursive: true });
});
afterAll(() => bed.stop());

it('records a session from three empty hosts to a hot list', async () => {
  const recording = new Recording(bed, commands);
  await recording.run('fams-ops init --kafka 4 192.168.1.{1,2,3}');
  await recording.run('fams-ops check --accept-new-host-keys');
  await recording.run('fams-ops provision');
  await recording.run('fams-ops launch');
  await recording.run('fams-ops hot --once');
  await writeFile(join(PICTURES, 'session.svg'), animation('From three hosts to a ranking of pages', recording.frames));
});
