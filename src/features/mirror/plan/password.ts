// provision --new-mirror-password: replaces the passwords with which the workers of each cluster read the other one.
import { AppError } from '../../../errors/app-error.js';
import { MIRROR_NAME } from '../model/names.js';
import type { MirrorPlan } from './plan.js';
import type { PlannedStep } from './steps.js';

export function withNewPasswords(plan: MirrorPlan): MirrorPlan {
  const { pair } = plan;
  if (pair === undefined || [pair.primary, pair.standby].some(({ connectors }) => connectors === null)) {
    const refusal = new AppError('NOT_READY', '--new-mirror-password needs the brokers and a Connect worker of both clusters.', {
      todo: ['Run "fams-ops verify --only mirror" and fix what it reports, then run the same command again.'],
    });
    return { ...plan, refusals: [...plan.refusals, refusal] };
  }
  const members = [pair.standby.member, pair.primary.member];
  const rotations = members.map((member, i): PlannedStep => ({
    member,
    step: { kind: 'credentials', isRotation: true },
    summary: `give the workers a new password of user ${MIRROR_NAME} on ${members[1 - i]?.name ?? ''}`,
  }));
  return { ...plan, rest: [...rotations, ...plan.rest.filter(({ step }) => step.kind !== 'credentials')] };
}
