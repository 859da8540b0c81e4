import type { Feature } from '../../../feature.js';
import { connectorDeletionBlocker } from '../model/connector-topics.js';
import { hideSecretProperties } from '../model/plain-secrets.js';

export const connectPlan: Feature['plan'] = { deletionBlockerOf: connectorDeletionBlocker, hideSecrets: hideSecretProperties };
