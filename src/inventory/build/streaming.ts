import type { StreamingAppSettings } from '../../model/cluster.js';
import { parseDurationMs } from '../../util/units.js';
import { INVENTORY_DEFAULTS } from './defaults.js';
import type { StreamingSection } from '../schema/streaming.js';
import type { HotListRules } from '../../model/hot-list-settings.js';

export function buildStreamingSettings(section: StreamingSection | undefined): StreamingAppSettings {
  const { producer, calculator } = section ?? {};
  const { every, messages, clicks, stay, likes } = INVENTORY_DEFAULTS.producer;
  const [minus = likes[0], zero = likes[1], plus = likes[2]] = producer?.likes ?? likes;
  return {
    producer: {
      topic: producer?.topic ?? INVENTORY_DEFAULTS.producer.topic,
      everyMs: parseDurationMs(producer?.every ?? every),
      messages: sendsSamples({ producer, calculator }) ? range(producer?.messages, messages) : [0, 0],
      pages: producer?.pages ?? INVENTORY_DEFAULTS.producer.pages,
      clicks: range(producer?.clicks, clicks),
      stay: range(producer?.stay, stay),
      likes: [minus, zero, plus],
      seed: producer?.seed ?? null,
    },
    calculator: {
      topic: calculator?.topic ?? INVENTORY_DEFAULTS.calculator.topic,
      intervalMs: parseDurationMs(calculator?.interval ?? INVENTORY_DEFAULTS.calculator.interval),
      top: calculator?.top ?? INVENTORY_DEFAULTS.calculator.top,
      weights: {
        clicks: calculator?.weights?.clicks ?? INVENTORY_DEFAULTS.calculator.weights.clicks,
        stay: calculator?.weights?.stay ?? INVENTORY_DEFAULTS.calculator.weights.stay,
        like: calculator?.weights?.like ?? INVENTORY_DEFAULTS.calculator.weights.like,
      },
      zone: calculator?.zone ?? INVENTORY_DEFAULTS.calculator.zone,
      output: calculator?.output ?? INVENTORY_DEFAULTS.calculator.output,
      cores: calculator?.cores ?? INVENTORY_DEFAULTS.calculator.cores,
      driverMemory: calculator?.driverMemory ?? INVENTORY_DEFAULTS.calculator.driverMemory,
      executorMemory: calculator?.executorMemory ?? INVENTORY_DEFAULTS.calculator.executorMemory,
      maxRatePerPartition: calculator?.maxRatePerPartition ?? INVENTORY_DEFAULTS.calculator.maxRatePerPartition,
      ...(hasRules(calculator) && { rules: rulesOf(calculator) }),
      ...(calculator?.publish && {
        publish: {
          port: calculator.publish.port,
          origins: (calculator.publish.origins ?? []).map(originOf),
          ...(calculator.publish.site !== undefined && { site: originOf(calculator.publish.site) }),
        },
      }),
    },
  };
}

/** A topic with access logs or JSON has a site's real events. */
function sendsSamples({ producer = {}, calculator = {} }: StreamingSection): boolean {
  const sharesTopic = (producer.topic ?? INVENTORY_DEFAULTS.producer.topic) === (calculator.topic ?? INVENTORY_DEFAULTS.calculator.topic);
  return producer.samples ?? (!sharesTopic || (calculator.formats ?? []).every((format) => format === 'article'));
}

type CalculatorSection = StreamingSection['calculator'];

/** They name the articles of WordPress, phpBB, Discuz!, MyBB, SMF, IPB, MediaWiki and Joomla. */
const SCRIPT_PARAMETERS = ['aid', 'id', 'mod', 'option', 'p', 'page_id', 'showtopic', 't', 'tid', 'title', 'topic', 'view'];

const originOf = (text: string): string => URL.parse(text)?.origin ?? text;

const hasRules = (calculator: CalculatorSection): boolean =>
  calculator?.pages !== undefined ||
  calculator?.count === 'visitors' ||
  calculator?.logFormat !== undefined ||
  calculator?.formats?.some((format) => format !== 'article') === true;

/** The lists are sorted, so that their order in the inventory restarts nothing. */
function rulesOf({
  formats = INVENTORY_DEFAULTS.calculator.formats.slice(),
  pages,
  count,
  logFormat,
  publish,
}: CalculatorSection = {}): HotListRules {
  const sorted = <T extends string>(values: readonly T[] = []): readonly T[] => [...new Set(values)].toSorted();
  const extensions = pages?.staticExtensions ?? INVENTORY_DEFAULTS.calculator.staticExtensions;
  return {
    formats: sorted(formats),
    include: sorted(pages?.include),
    exclude: sorted(pages?.exclude),
    parameters: sorted(pages?.parameters),
    staticExtensions: sorted(extensions.map((extension) => extension.replace('.', '').toLowerCase())),
    countsCrawlers: pages?.countCrawlers ?? false,
    ...(count === 'visitors' && { count }),
    ...(logFormat !== undefined && { logFormat }),
    ...(pages?.hosts !== undefined && { hosts: sorted(pages.hosts.map((host) => host.toLowerCase())) }),
    ...(publish?.site !== undefined && { scriptParameters: sorted(pages?.parameters ?? SCRIPT_PARAMETERS) }),
  };
}

type Range = readonly [number, number];

/** The inventory schema guarantees that a range has exactly two elements. */
const range = (given: readonly number[] | undefined, fallback: Range): Range => [given?.[0] ?? fallback[0], given?.[1] ?? fallback[1]];
