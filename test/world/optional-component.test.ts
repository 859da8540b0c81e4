// A component that src/ does not know is provisioned, added to a host, taken off it and destroyed.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { buildWithHeartbeat } from '../support/heartbeat/build.js';

const ending = (word: string): unknown => expect.stringMatching(`^${word}`);

it('starts after its topic exists, and never restarts Kafka', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'fams-world-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  await buildWithHeartbeat(dir, { life: fileURLToPath(new URL('optional-component.ts', import.meta.url)) });
  const life: unknown = JSON.parse((await promisify(execFile)(process.execPath, [join(dir, 'dist/life.js')])).stdout);
  expect(life).toMatchObject({
    acls: ['user CN=heartbeat: create ACLs to write topic heartbeats'],
    provision: { end: ending('changed'), running: ['10.0.0.4'] },
    certificates: expect.arrayContaining(['/home/fams/.fams-ops/fams/conf/heartbeat.crt']) as unknown,
    again: { end: ending('unchanged') },
    added: { end: ending('changed'), actions: ['10.0.0.3/heartbeat/service-start'], running: ['10.0.0.3', '10.0.0.4'] },
    removed: { end: ending('changed'), actions: ['10.0.0.3/heartbeat/service-stop'], running: ['10.0.0.4'] },
    destroy: { end: ending('changed'), running: [] },
    left: [],
  });
  const { actions } = z.object({ provision: z.object({ actions: z.array(z.string()) }) }).parse(life).provision;
  expect(actions.slice(-2)).toEqual([expect.stringMatching(/topic-create\/heartbeats$/), '10.0.0.4/heartbeat/service-start']);
});
