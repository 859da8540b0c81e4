// The applications of one cluster of the pair.
import type { FailoverParticipantOf } from '../../../mirror/flows/failover/participant.js';
import type { MemberContext } from '../../../mirror/flows/member/host-state.js';
import type { ApplicationCheckpoint } from '../../model/checkpoint.js';
import { applicationOfPrincipal } from '../../model/principals.js';
import { checkpointsOf } from '../checkpoints.js';
import { failoverParticipantOf } from '../failover.js';

const REQUEST_MS = 30_000;

/** A counted failover also deletes the ACLs of the application; see model/failovers.ts. */
const memberCheckpointsOf = (context: MemberContext): readonly ApplicationCheckpoint[] =>
  checkpointsOf(context).map((application) => ({
    ...application,
    countFailover: async () => {
      await application.countFailover();
      const { users } = context.dependencies.createAdmin(context.resolved, context.live, REQUEST_MS);
      for (const principal of (await users?.read())?.managedUsers ?? [])
        if (applicationOfPrincipal(principal) === application.name) await users?.remove(principal);
    },
  }));

export const checkpointHandoverOf: FailoverParticipantOf = (target, source) =>
  failoverParticipantOf(memberCheckpointsOf(target), source === null ? [] : memberCheckpointsOf(source));
