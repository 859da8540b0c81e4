// The script of the job in docs/configuration.md.
import { parse } from 'yaml';
import { z } from 'zod';
import { manualBlocks } from './manual-page.js';

const workflowSchema = z.object({ jobs: z.object({ kafka: z.object({ steps: z.array(z.object({ run: z.string().optional() })) }) }) });

const WORKFLOW = manualBlocks('configuration.md', 'yaml', 'Deploy from CI').join('');

export const CI_SCRIPT = workflowSchema.parse(parse(WORKFLOW)).jobs.kafka.steps.at(-1)?.run ?? '';
