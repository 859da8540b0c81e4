// The risks of stopping an application that works, which need --allow.
import type { Risk } from '../../../model/plan/action.js';

export const lastInstanceRisk = (name: string, others: string, lasting: boolean): Risk => ({
  name: 'downtime',
  detail: `it is the last ready instance of ${name}: ${others}`,
  lasting,
  remedy: 'Bring another instance back first. "fams-ops applications" shows the state of each.',
});

export const brokenVersionRisk = (name: string, problem: string): Risk => ({
  name: 'downtime',
  detail: `${name} is working, and its new version lacks modules: ${problem.replace(/\.$/, '')}`,
  lasting: true,
  remedy: 'Complete the code, then run the same command again.',
});

export const renameRisk = (old: string, name: string): Risk => ({
  name: 'downtime',
  detail: `all instances of ${old} stop before those of ${name} start`,
  lasting: true,
  remedy: `To avoid that, give ${name} another port, launch it beside ${old}, and remove ${old} afterwards.`,
});
