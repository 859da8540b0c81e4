// Rules for the streaming tier: its topics must be declared, and its settings must be feasible.
import { formatList } from '../../util/text.js';
import type { ComponentName } from '../../model/cluster.js';
import { heapSizeToKb } from '../../service-files/jvm.js';
import { quoteForMessage, validateHeap } from '../schema/fields.js';
import { normalizeHostEntry } from '../text/accessors.js';
import type { InventoryRuleContext } from './context.js';
import { isExampleJob } from '../../model/queries/jobs.js';
import { needsSparkCluster } from '../../registry/inventory.js';
import { checkLogFormat } from './log-format.js';

/** Shorter Spark Streaming batches take longer to schedule than to process. */
const MIN_INTERVAL_MS = 500;
const MAX_INTERVAL_MS = 3_600_000;
const FIRST_UNPRIVILEGED_PORT = 1024;
/** The calculator reads each listed page of two days every three minutes, two pages a second. */
const MAX_TOP_WITH_SITE = 50;

export function checkStreamingSettings(context: InventoryRuleContext): void {
  const { cluster, problems, source } = context;
  const { producer, calculator } = cluster.streaming;
  checkExecutorMemory(context);
  checkHotListRules(context);
  checkLogFormat(context);
  checkPublishPort(context);
  if (context.inventory.streaming === false) checkNoStreamingRoles(context);
  const has = (role: ComponentName): boolean => cluster.hosts.some((host) => host.roles.includes(role));
  // Require a job's topic only if the inventory asks for the job explicitly. Otherwise a missing topic is reported at launch.
  const isRequested = (job: ComponentName): boolean =>
    context.hostsValid &&
    has(job) &&
    (source.has(['streaming']) || context.inventory.hosts.some((host) => normalizeHostEntry(host).roles?.includes(job) === true));
  const path = (...parts: readonly string[]) => {
    const full = ['streaming', ...parts];
    return source.has(full) ? full : ['hosts'];
  };
  for (const job of ['producer', 'calculator'] as const) {
    const { topic } = cluster.streaming[job];
    if (isRequested(job) && !cluster.topics.some((known) => known.name === topic && !known.internal))
      problems.error(path(job, 'topic'), `the ${job}'s topic ${topic} is not declared`, `Declare it with topics: [{ name: ${topic} }].`);
  }
  if (calculator.output === calculator.topic)
    problems.error(path('calculator', 'output'), 'is the same as the input topic', 'Publish the hot list to a different topic.');
  const output = cluster.topics.find((candidate) => candidate.name === calculator.output);
  if (has('calculator') && output !== undefined && output.partitions !== 1) {
    const hint = 'The hot list must stay in order, so its topic needs exactly 1 partition.';
    problems.error(path('calculator', 'output'), `the topic ${output.name} has ${output.partitions} partitions`, hint);
  }
  for (const key of ['messages', 'clicks', 'stay'] as const)
    if (producer[key][0] > producer[key][1])
      problems.error(path('producer', key), 'the minimum is greater than the maximum', 'Use the order [MIN, MAX].');
  if (producer.likes.every((share) => share === 0))
    problems.error(path('producer', 'likes'), 'must not be all zeros', 'Use [1, 1, 1] for an even distribution.');
  if (calculator.intervalMs < MIN_INTERVAL_MS || calculator.intervalMs > MAX_INTERVAL_MS)
    problems.error(path('calculator', 'interval'), 'must be between 500ms and 1h', 'Use a value such as 2s.');
  else if (has('calculator') && (calculator.maxRatePerPartition * calculator.intervalMs) / 1000 < 1)
    problems.error(
      path('calculator', 'maxRatePerPartition'),
      `allows less than one record per batch interval of ${calculator.intervalMs} ms`,
      'No records would be processed. Increase the rate or the interval.',
    );
}

function checkHotListRules({ cluster: { streaming, hosts }, problems }: InventoryRuleContext): void {
  const { producer, calculator } = streaming;
  if (calculator.publish?.site !== undefined && calculator.top > MAX_TOP_WITH_SITE)
    problems.error(
      ['streaming', 'calculator', 'top'],
      `must be at most ${MAX_TOP_WITH_SITE} with publish.site`,
      'The pages of a longer list cannot be read again in time.',
    );
  if (calculator.rules === undefined) return;
  const { formats, include, parameters, scriptParameters = parameters } = calculator.rules;
  if (calculator.publish !== undefined && calculator.publish.site === undefined && formats.includes('access-log') && include.length === 0)
    problems.error(
      ['streaming', 'calculator', 'publish'],
      'would make every path of the access log public, also those behind a login',
      "Set publish.site to the site's address, or list the public pages in pages.include, such as [/posts/*].",
    );
  const sendsSamples = producer.messages[1] > 0 && hosts.some(({ roles }) => roles.includes('producer'));
  if (sendsSamples && producer.topic === calculator.topic && !formats.includes('article'))
    problems.warning(
      ['streaming', 'calculator', 'formats'],
      "does not list article, so the producer's samples count as malformed",
      'Set streaming.producer.samples to false.',
    );
  const lacksParameter = (pattern: string): boolean => {
    const parameter = /\?([^*=&]+)=/.exec(pattern)?.[1];
    return parameter === undefined ? pattern.includes('?') && scriptParameters.length === 0 : !scriptParameters.includes(parameter);
  };
  const countsNothing =
    !formats.includes('article') && include.length > 0 && include.every((one) => one.startsWith('/') && lacksParameter(one));
  if (!formats.includes('access-log') && !countsNothing) return;
  // The pages of the other formats can have any name.
  const report = formats.length > 1 ? 'warning' : 'error';
  for (const key of ['include', 'exclude'] as const)
    for (const pattern of calculator.rules[key]) {
      const [path, quoted] = [['streaming', 'calculator', 'pages', key], quoteForMessage(pattern)];
      const severity = countsNothing && key === 'include' ? 'error' : /\?[^*=&]+=/.test(pattern) ? report : 'warning';
      if (!/^[/*]/.test(pattern)) problems[report](path, `${quoted} matches no path`, 'Begin it with / or *.');
      else if (lacksParameter(pattern))
        problems[severity](path, `${quoted} matches no page, because its parameter is dropped`, 'List the parameter in pages.parameters.');
      else if (/\[.+\]/.test(pattern)) problems.warning(path, `${quoted} matches only pages with brackets`, 'Only * is a wildcard.');
    }
}

function checkPublishPort({ cluster: { streaming, hosts }, problems }: InventoryRuleContext): void {
  const port = streaming.calculator.publish?.port;
  if (port !== undefined && port < FIRST_UNPRIVILEGED_PORT)
    problems.error(
      ['streaming', 'calculator', 'publish', 'port'],
      'can be used only by root',
      'Choose a port such as 8091, and let nginx pass requests on to it.',
    );
  const [conflict] = hosts
    .filter(({ roles }) => roles.includes('calculator'))
    .flatMap(({ settings }) => Object.entries(settings))
    .flatMap(([component, own]) =>
      Object.entries(own.ports).flatMap(([name, used]) => (used === port ? `${name} port of ${component}` : [])),
    );
  if (conflict !== undefined)
    problems.error(
      ['streaming', 'calculator', 'publish', 'port'],
      `is already used as the ${conflict}`,
      'Each port on a host must be unique.',
    );
}

/** Spark never starts an executor that needs more memory than a worker offers, and the application waits forever. */
function checkExecutorMemory({ cluster, problems, source }: InventoryRuleContext): void {
  const { executorMemory } = cluster.streaming.calculator;
  const { workerMemory } = cluster.spark;
  // The schema has already reported invalid sizes.
  if ([executorMemory, workerMemory].some((text) => validateHeap(text) !== undefined)) return;
  if (heapSizeToKb(executorMemory) <= heapSizeToKb(workerMemory)) return;
  const executor = ['streaming', 'calculator', 'executorMemory'];
  if (source.has(executor)) {
    const hint = 'No worker could start the executor. Lower this value, or increase spark.workerMemory.';
    problems.error(executor, `exceeds the memory that a worker offers (spark.workerMemory: ${workerMemory})`, hint);
  } else {
    const hint = 'Increase this value, or lower streaming.calculator.executorMemory.';
    problems.error(['spark', 'workerMemory'], `is less than the memory of one executor (${executorMemory})`, hint);
  }
}

function checkNoStreamingRoles({ cluster, inventory, specs, problems }: InventoryRuleContext): void {
  for (const [i, { roles }] of cluster.hosts.entries()) {
    const isRefused = (name: string): boolean => isExampleJob(name) || !needsSparkCluster(inventory);
    const streaming = specs
      .filter(({ name, tier }) => tier === 'streaming' && roles.includes(name) && isRefused(name))
      .map(({ name }) => name);
    if (streaming.length > 0)
      problems.error(
        ['hosts', i, 'roles'],
        `lists ${formatList(streaming)} although streaming is false`,
        'Remove these roles, or remove "streaming: false".',
      );
  }
}
