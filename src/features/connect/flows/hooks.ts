import type { Feature } from '../../../feature.js';
import { abandonedByConnectors } from './destroy.js';
import { connectParticipant, requireConnectFlags } from './provision.js';

export const connectFlows: Feature['flows'] = {
  participantOf: connectParticipant,
  flagsOf: ({ removeConnectors = [] }) => removeConnectors.flatMap((name) => ['--remove-connector', name]),
  requireFlags: requireConnectFlags,
  leftoversOf: abandonedByConnectors,
};
