// Faults, and how to wait until verify reports them.
import type { VerifyResult } from '../../../src/flows/verify.js';
import type { CheckReport } from '../../../src/model/check.js';
import type { Bed } from '../bed/bed.js';
import { describeRun, type Fams, type CliRun } from '../bed/fams.js';
import type { Faults } from './faults.js';
import { waitUntil } from '../runner/wait-until.js';

export interface FaultContext {
  readonly bed: Bed;
  readonly fams: Fams;
  readonly faults: Faults;
}

export interface Fault {
  readonly name: string;
  readonly inject: (scene: FaultContext) => Promise<unknown>;
  /** Omitted if the next fault is injected on top of this one. */
  readonly heal?: (scene: FaultContext) => Promise<unknown>;
  /** The finding that must be reported, with a remedy. `ok` is for a condition that is not a fault but must be visible. */
  readonly finding: {
    readonly id: string;
    readonly target: string;
    readonly status: 'ok' | 'warn' | 'crit' | 'unknown';
    readonly says?: RegExp;
  };
  /** Default: 1 for a critical finding. Otherwise 3, or 1 while the fault also causes a critical one. */
  readonly exit?: readonly number[];
}

export function matchesFinding(check: CheckReport, { finding: { id, target, status, says = /./ } }: Fault): boolean {
  const expected = check.id === id && check.target === target && check.status === status && says.test(check.message);
  return expected && (status === 'ok' || check.fix !== '' || check.causedBy?.id === 'host.ssh');
}

/** Runs verify until it reports the fault, or no longer does. @param onRun sees every run */
export async function waitForVerdict(
  fams: Fams,
  fault: Fault,
  isPresent: boolean,
  onRun?: (run: CliRun) => void,
): Promise<CliRun<VerifyResult>> {
  let last: CliRun<VerifyResult> | undefined;
  await waitUntil(`verify ${isPresent ? 'to report' : 'to stop reporting'} "${fault.name}"`, 90_000, async () => {
    last = await fams.run('verify', '--fast');
    onRun?.(last);
    const isFound = last.result.checks.some((check) => matchesFinding(check, fault));
    return (
      (isPresent ? isFound && (fault.exit ?? (fault.finding.status === 'crit' ? [1] : [1, 3])).includes(last.code) : !isFound) ||
      describeRun(last)
    );
  });
  if (last === undefined) throw new Error('verify did not run');
  return last;
}
