// Parses inventory text into a frozen Cluster, or reports all problems at once with file:line:column.
import { componentSpecsFor } from '../registry/specs.js';
import { AppError, type InventoryProblem } from '../errors/app-error.js';
import type { Cluster } from '../model/cluster.js';
import { clusterFromInventory, type ClusterModelOptions } from './build/build.js';
import { INVENTORY_DEFAULTS } from './build/defaults.js';
import { completionsOf, PLACEHOLDER_HOST, type Omission, type OmittedLine } from './omissions.js';
import { checkClientListeners } from './rules/client-listener.js';
import { reportSchemaIssue, flattenUnionIssue, type SchemaIssue } from './text/explain.js';
import { inventoryJsonSchema } from './schema/json-schema.js';
import { formatKeyPath, valueAtKeyPath } from './text/path.js';
import { InventoryProblemCollector } from './text/problems.js';
import { parseWithQuotedNumbers } from './text/quoted-numbers.js';
import { repairInventory } from './text/repair.js';
import { checkConfigSections } from './rules/config.js';
import { checkDirectoryOverlap } from './rules/directories.js';
import type { InventoryRuleContext } from './rules/context.js';
import { checkEnvFileOwner } from './rules/env-file.js';
import { checkGroupPrefixOverlap } from './rules/users.js';
import { checkKafkaVersionSupport } from './rules/generation.js';
import { checkInventoryHosts, checkDuplicateHosts, checkHostRolesExist } from './rules/hosts.js';
import { checkKafkaInventoryRules } from './rules/kafka.js';
import { checkJavaSettings, checkUrlsHaveChecksum } from './rules/software.js';
import { checkStreamingSettings } from './rules/streaming.js';
import { checkThresholdNames, type ThresholdNamesByCheck } from './rules/thresholds.js';
import { checkDeclaredTopics } from './rules/topics.js';
import { inventorySchema, type Inventory } from './schema/schema.js';
import { kafkaSectionOf } from './text/accessors.js';
import { singleFile } from './include/files.js';
import { mergeFiles } from './include/merge.js';
import type { InventorySource } from './include/source.js';
import { FEATURES } from '../registry/inventory.js';
import { isObject } from '../util/json.js';
import { pluralize } from '../util/text.js';

interface ParseOptions extends ClusterModelOptions {
  /** Valid threshold names by check id. If omitted, the inventory's `verify:` section is not validated. */
  readonly limits?: ThresholdNamesByCheck;
}

export interface ParsedInventory {
  readonly cluster: Cluster;
  readonly warnings: readonly InventoryProblem[];
}

/** For a text without `include`. */
export const parseInventory = (text: string, file: string, options: ParseOptions): ParsedInventory =>
  parseInventorySource(mergeFiles(singleFile(text, file)), options);

/** @throws AppError INVENTORY_INVALID listing all problems in file order */
export function parseInventorySource(source: InventorySource, options: ParseOptions): ParsedInventory {
  const problems = new InventoryProblemCollector(source);
  const cluster = source.value === undefined ? undefined : validate(source, problems, options);
  const errors = problems.list('error');
  if (cluster === undefined || errors.length > 0)
    throw invalidInventoryError(source.files.top.path, errors, headlineHintOf(source, options));
  return deepFreeze({ cluster, warnings: [...problems.list('warning')] });
}

/** For an invalid inventory. Null unless a single missing line explains all its errors. */
export function findOmission(source: InventorySource, options: ParseOptions): Omission | null {
  if (source.faults.length > 0) return null;
  const schema = inventorySchema(options.specs);
  for (const { line, value } of completionsOf(source.value)) {
    if (!parseWithQuotedNumbers(schema, value).parsed.success) continue;
    const problems = new InventoryProblemCollector(source);
    const cluster = validate(source, problems, options, value);
    if (cluster !== undefined && problems.list('error').length === 0)
      return { line, draft: { ...cluster, hosts: cluster.hosts.filter(({ address }) => address !== PLACEHOLDER_HOST) } };
  }
  return null;
}

/**
 * Validates the inventory against the schema, then applies the semantic rules (rules/) to the parts that passed.
 * @param completed validated in place of the source's own value
 */
function validate(
  source: InventorySource,
  problems: InventoryProblemCollector,
  options: ParseOptions,
  completed?: object,
): Cluster | undefined {
  const { specs } = options;
  const schema = inventorySchema(specs);
  const { value, parsed } = parseWithQuotedNumbers(schema, completed ?? source.value);
  const issues = (parsed.error?.issues ?? []).flatMap(flattenUnionIssue).filter(isNotRedundant);
  // The YAML parser has already reported values that are missing because of an undefined alias.
  const isReported = ({ path }: SchemaIssue): boolean =>
    valueAtKeyPath(source.value, path) === undefined &&
    source.faults.some((fault) => path.length > 0 && fault.path === source.locate(path).path);
  for (const issue of issues.filter((candidate) => !isReported(candidate)))
    reportSchemaIssue(issue, { source, problems, specs, schema: () => inventoryJsonSchema(specs) });
  // Most rules depend on the Kafka version. Applying those of the default version would only add false errors.
  if (issues.some(({ path }) => formatKeyPath(path) === 'kafka.version')) return undefined;
  const inventory = parsed.data ?? repairedInventory(schema, value, issues);
  if (inventory === undefined) return undefined;
  const releaseSpecs = componentSpecsFor({ kafka: { version: kafkaSectionOf(inventory).version ?? INVENTORY_DEFAULTS.kafka.version } });
  const rolesKnown = checkHostRolesExist({ inventory, specs: releaseSpecs, problems });
  const cluster = clusterFromInventory(inventory, source, source.files.top.path, { ...options, specs: releaseSpecs });
  const context: InventoryRuleContext = {
    cluster,
    inventory,
    specs: releaseSpecs,
    source,
    problems,
    uniqueHosts: checkDuplicateHosts({ cluster, inventory, problems }),
    hostsValid: rolesKnown && !issues.some(affectsHostsOrRoles),
  };
  checkEnvFileOwner(context);
  checkKafkaVersionSupport(context);
  checkGroupPrefixOverlap(context);
  checkInventoryHosts(context);
  checkDirectoryOverlap(context);
  checkConfigSections(context);
  checkDeclaredTopics(context);
  checkKafkaInventoryRules(context);
  checkStreamingSettings(context);
  checkClientListeners(context);
  checkUrlsHaveChecksum(context);
  checkJavaSettings(context);
  for (const feature of FEATURES) feature.check?.(context);
  if (options.limits) checkThresholdNames(context, options.limits);
  return cluster;
}

/** False for Zod's "exceeds MAX_SAFE_INTEGER" issue if the same field is already reported as exceeding its own maximum. */
const isNotRedundant = (issue: SchemaIssue, _i: number, all: readonly SchemaIssue[]): boolean =>
  !(issue.code === 'too_big' && issue.maximum === Number.MAX_SAFE_INTEGER) ||
  !all.some((other) => other !== issue && other.code === 'too_big' && formatKeyPath(other.path) === formatKeyPath(issue.path));

/** Dropping an invalid value can leave its parent incomplete, so repeat until the remainder passes the schema. */
function repairedInventory(
  schema: ReturnType<typeof inventorySchema>,
  value: unknown,
  issues: readonly SchemaIssue[],
): Inventory | undefined {
  let remaining = value;
  let pending = issues;
  for (let round = 0; round < MAX_REPAIR_ROUNDS; round += 1) {
    remaining = repairInventory(remaining, pending);
    const result = schema.safeParse(remaining);
    if (result.success) return result.data;
    pending = result.error.issues.flatMap(flattenUnionIssue);
  }
  return undefined;
}

const MAX_REPAIR_ROUNDS = 4;

const affectsHostsOrRoles = ({ path }: SchemaIssue): boolean =>
  path.length === 0 || (path[0] === 'hosts' && (path.length <= 2 || path[2] === 'roles'));

/** Part of the headline, because the hints of the problems would remove users or replicas from a deployed cluster. */
const OMISSION_HINTS: Readonly<Record<OmittedLine, string>> = {
  cluster: '',
  'kafka.version': 'It is valid with a kafka.version of Kafka 4. If the cluster runs that, set its version first. ',
  host: "It is valid with one more broker. If a host's line was lost, put it back first. ",
};

function headlineHintOf(source: InventorySource, options: ParseOptions): string {
  const { value } = source;
  if (isObject(value) && Object.keys(value).length > 0 && !('cluster' in value) && !('hosts' in value))
    return 'It has neither cluster nor hosts. If another file includes this one, pass that file with -i, and ignore the problems. ';
  const omission = findOmission(source, options);
  return omission === null ? '' : OMISSION_HINTS[omission.line];
}

function invalidInventoryError(file: string, problems: readonly InventoryProblem[], hint: string): AppError {
  const count = pluralize(problems.length, 'problem');
  const [first] = problems;
  return new AppError('INVENTORY_INVALID', `The inventory has ${count}. ${hint}Nothing was changed.`, {
    where: { file, ...(first && { file: first.file, line: first.line, column: first.column }) },
    todo: ['Fix the problems above, then run the command again.'],
    problems,
  });
}

function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.values(value).forEach(deepFreeze);
  return Object.freeze(value);
}
