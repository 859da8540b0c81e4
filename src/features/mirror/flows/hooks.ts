import type { Feature } from '../../../feature.js';
import { mirrorParticipant } from './provision.js';
import { supplyMirrorStatus } from './verify.js';

export const mirrorFlows: Feature['flows'] = {
  participantOf: mirrorParticipant,
  flagsOf: ({ newMirrorPassword }) => (newMirrorPassword === true ? ['--new-mirror-password'] : []),
  supplyEvidence: supplyMirrorStatus,
};
