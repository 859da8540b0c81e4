// Expresses the Allow ACLs of one principal with the keys of `users`.
//
// Invariant: the keys allow nothing that the ACLs do not, except that `read` includes DescribeConfigs.
import type { Acl } from '../../model/acls.js';
import { groupBy } from '../../util/collections.js';
import { validateTopicPattern } from '../schema/users.js';

const TOPIC_OPERATIONS = ['Read', 'Write', 'Create', 'Delete', 'Alter', 'Describe', 'DescribeConfigs', 'AlterConfigs'];
const DESCRIBING = ['Describe', 'DescribeConfigs'];

/** The widest first. `needs` must be allowed already; `grants` is what the key then allows. */
const KEYS = [
  { key: 'manage', on: 'Topic', needs: TOPIC_OPERATIONS, grants: [...TOPIC_OPERATIONS, 'All'] },
  { key: 'read', on: 'Topic', needs: ['Read'], grants: ['Read', ...DESCRIBING] },
  { key: 'write', on: 'Topic', needs: ['Write'], grants: ['Write', 'Describe'] },
  { key: 'groups', on: 'Group', needs: ['Read'], grants: ['Read', 'Describe'] },
  { key: 'transactions', on: 'TransactionalId', needs: ['Write'], grants: ['Write', 'Describe', 'All'] },
  { key: 'describedTopics', on: 'Topic', needs: DESCRIBING, grants: DESCRIBING },
  { key: 'describedGroups', on: 'Group', needs: DESCRIBING, grants: DESCRIBING },
  { key: 'describedCluster', on: 'Cluster', needs: DESCRIBING, grants: DESCRIBING },
] as const;

export type GrantKey = (typeof KEYS)[number]['key'];

const IMPLIED_BY: Readonly<Record<string, readonly string[]>> = {
  Describe: ['Read', 'Write', 'Delete', 'Alter'],
  DescribeConfigs: ['AlterConfigs'],
};

type Resource = Pick<Acl, 'resourceType' | 'resourceName' | 'patternType'>;

/** Whether every name that `inner` matches is matched by `outer` too. */
export function containsResource(outer: Resource, inner: Resource): boolean {
  if (outer.resourceType !== inner.resourceType) return false;
  const isWildcard = ({ patternType, resourceName }: Resource): boolean => patternType === 'Literal' && resourceName === '*';
  if (isWildcard(outer) || isWildcard(inner)) return isWildcard(outer);
  if (outer.patternType === 'Prefixed') return inner.resourceName.startsWith(outer.resourceName);
  return inner.patternType === 'Literal' && inner.resourceName === outer.resourceName;
}

/** The name in the inventory; null if it would mean something else there. */
function inventoryNameOf({ resourceType, resourceName, patternType }: Resource): string | null {
  const name = patternType === 'Prefixed' ? `${resourceName}*` : resourceName;
  const isExact = patternType === 'Prefixed' ? resourceName !== '' : patternType === 'Literal' && (name === '*' || !name.endsWith('*'));
  return isExact && name !== '' && (resourceType !== 'Topic' || validateTopicPattern(name) === undefined) ? name : null;
}

export interface Grants {
  readonly names: (key: GrantKey) => readonly string[];
  /** The ACLs that allow more than the keys do. */
  readonly rest: readonly Acl[];
  /** The names under `read` whose configs the ACLs do not let the principal see. */
  readonly widened: readonly string[];
}

/** @param acls Allow ACLs for any host */
export function grantsOf(acls: readonly Acl[]): Grants {
  const allows = (resource: Resource, operation: string): boolean =>
    acls.some((acl) => [operation, 'All', ...(IMPLIED_BY[operation] ?? [])].includes(acl.operation) && containsResource(acl, resource));
  const chosen: { key: GrantKey; name: string; resource: Resource; grants: readonly string[] }[] = [];
  const isGranted = (acl: Acl): boolean =>
    chosen.some(({ resource, grants }) => grants.includes(acl.operation) && containsResource(resource, acl));
  const byResource = groupBy(acls, ({ resourceType, patternType, resourceName }) => `${resourceType} ${patternType} ${resourceName}`);
  for (const { key, on, needs, grants } of KEYS)
    for (const own of byResource.values()) {
      const [resource] = own;
      const name = resource.resourceType === on ? inventoryNameOf(resource) : null;
      const helps = own.some((acl) => [...grants, 'All'].includes(acl.operation) && !isGranted(acl));
      const isAsked = key !== 'read' || own.some(({ operation }) => operation === 'Read');
      if (name !== null && helps && isAsked && needs.every((operation) => allows(resource, operation)))
        chosen.push({ key, name, resource, grants });
    }
  return {
    names: (wanted) => chosen.flatMap(({ key, name }) => (key === wanted ? name : [])).toSorted(),
    rest: acls.filter((acl) => !isGranted(acl)),
    widened: chosen.flatMap(({ key, name, resource }) => (key === 'read' && !allows(resource, 'DescribeConfigs') ? name : [])),
  };
}
