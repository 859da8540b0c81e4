// Proves each remedy that a check prints: injects the fault, waits for verify to report it, runs the remedy verbatim, and waits for the
// finding to clear.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { NO_REMEDY } from '../../src/evidence/remedy.js';
import { bedAvailable, startBed, type Bed } from '../support/bed.js';
import { describeRun, Fams } from '../support/fams.js';
import { isDetected, matchesFinding, type VerifyRun } from '../support/fault-table.js';
import { Faults } from '../support/faults.js';
import { applyRemedy, HOSTS } from '../support/remedy-runner.js';
import { REMEDIES } from '../support/remedies.js';

const available = bedAvailable();
const DETECTION_TIMEOUT_S = 90;
const RECOVERY_TIMEOUT_S = 90;

describe.skipIf(!available.ok)(`remedies${available.ok ? '' : `: ${available.reason}`}`, () => {
  let bed: Bed;
  let fams: Fams;
  let faults: Faults;
  const table: string[] = [];

  beforeAll(async () => {
    bed = await startBed({ hosts: 3, rootfs: 'java' });
    fams = new Fams(bed);
    faults = new Faults(bed);
    await fams.write(HOSTS);
    const run = await fams.run('provision');
    expect(run.code, describeRun(run)).toBe(0);
  });
  afterAll(async () => {
    process.stdout.write(`\n${table.join('\n')}\n\n`);
    await bed.stop();
  });

  /** Runs verify until the finding is present or absent. */
  async function waitForFinding(present: boolean, remedyCase: (typeof REMEDIES)[number], seconds: number): Promise<VerifyRun> {
    const startedAt = performance.now();
    for (;;) {
      const run = await fams.run('verify', '--fast');
      const elapsed = (performance.now() - startedAt) / 1000;
      const attempt = { said: run, seconds: elapsed };
      if (isDetected(remedyCase, attempt) === present) return attempt;
      if (elapsed > seconds) throw new Error(`${present ? 'not detected' : 'still reported'} after ${seconds} s: ${describeRun(run)}`);
    }
  }

  it.each(REMEDIES.map((remedyCase) => [remedyCase.name, remedyCase] as const))('%s', async (name, remedyCase) => {
    const context = { bed, fams, faults };
    try {
      await remedyCase.inject(context);
      const { said: run } = await waitForFinding(true, remedyCase, DETECTION_TIMEOUT_S);
      const remedy = run.result.checks.find((check) => matchesFinding(check, remedyCase)) ?? NO_REMEDY;
      const commands = await applyRemedy(remedyCase, context, remedy);
      const { seconds } = await waitForFinding(false, remedyCase, RECOVERY_TIMEOUT_S);
      await remedyCase.heal?.(context);
      table.push(
        `${name}: ${commands.join(', ')}; cleared after ${seconds.toFixed(0)} s, healthy after ${(await fams.healthy()).toFixed(0)} s`,
      );
    } catch (error) {
      // The next fault needs a healthy cluster. The manual step may already have been done.
      await remedyCase.person?.(context, NO_REMEDY).catch(() => undefined);
      await fams.write(HOSTS);
      await fams.run('provision');
      throw error;
    }
  });
});
