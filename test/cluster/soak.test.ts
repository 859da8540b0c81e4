// Ten minutes of the soak (test/soak), and then a real loss of records, which its checker must report.
// @module-tag openssl
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkAfterLoss } from '../soak/lose-records.js';
import { FAULT_NAMES, OPERATION_NAMES } from '../soak/schedule.js';
import { Soak } from '../soak/soak.js';
import { bedAvailable } from '../support/bed/bed.js';

const available = bedAvailable();
const SEED = 1;
const MINUTES = 10;

describe.skipIf(!available.ok)(`the soak${available.ok ? '' : `: ${available.reason}`}`, { timeout: 2_400_000 }, () => {
  let soak: Soak;

  beforeAll(async () => {
    const reportDir = fileURLToPath(new URL('../../reports/soak/test', import.meta.url));
    const print = (line: string): void => void process.stdout.write(`${line}\n`);
    soak = await Soak.boot({ seed: SEED, operations: OPERATION_NAMES, faults: FAULT_NAMES, reportDir, print });
    await soak.provision();
  });
  afterAll(() => soak.stop());

  it('converges after every fault, and loses no record and no secret', async () => {
    await soak.run(MINUTES);
    expect(await soak.check()).toEqual([]);
    expect(soak.history.some(({ isInjected }) => isInjected)).toBe(true);
  });

  it('reports the records that all replicas have lost', async () => {
    const anomalies = await checkAfterLoss(soak);
    expect(anomalies.map(({ kind }) => kind)).toEqual(['lost', 'vanished']);
    expect(new Set(anomalies[0]?.records.map(({ partition }) => partition))).toEqual(new Set([0]));
  });
});
