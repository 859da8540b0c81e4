import type { ComponentRuntime } from '../../../model/component-runtime.js';
import { readJobState, readJobStates, formatJobStateReply, type JobStateReader } from '../live/job-states.js';
import { producerSends } from './checks/sends.js';
import { PRODUCER_JOB } from '../../../model/queries/jobs.js';

const READY_TIMEOUT_MS = 60_000;

export const createProducerRuntime = ({ job }: JobStateReader): ComponentRuntime => ({
  name: PRODUCER_JOB,
  ready: (resolved, hosts) => ({
    waitsFor: 'the producer to start sending',
    deadlineMs: READY_TIMEOUT_MS,
    poll: async (live) => {
      const replies = (await readJobStates(resolved, PRODUCER_JOB, live, job)).filter(({ host }) => hosts.includes(host));
      return { done: replies.every(({ state }) => state?.state === 'producing'), detail: replies.map(formatJobStateReply).join('; ') };
    },
  }),
  stopRisks: () => Promise.resolve({ risks: [], detail: 'nothing depends on the producer' }),
  lastToStop: () => Promise.resolve(null),
  checks: [producerSends],
});

export const producerRuntime = createProducerRuntime({ job: readJobState });
