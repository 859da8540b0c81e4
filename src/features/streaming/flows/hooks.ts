import type { Feature } from '../../../feature.js';
import { samplesParticipant } from './samples.js';

export const streamingFlows: Feature['flows'] = { participantOf: () => samplesParticipant };
