// The topics, configs and ACLs that a feature manages outside the inventory, for code that does not know the feature.
import type { Acl, CredentialsAndAcls } from './acls.js';
import type { Topic } from './cluster.js';

export interface FeatureResources {
  /** The topics that the inventory need not declare. */
  readonly topics: readonly string[];
  /** The topics whose consumers run on another cluster, so that their groups are inactive here. */
  readonly unconsumedTopics: readonly string[];
  /** Absent if the cluster is not part of a pair. */
  readonly mirror?: { readonly role: 'primary' | 'standby'; readonly topics: readonly string[] };
  /** The principals of the feature's certificates. */
  readonly principals: readonly string[];
  readonly ownsAcl: (acl: Acl) => boolean;
  readonly withoutOwnAccess: (state: CredentialsAndAcls) => CredentialsAndAcls;
  /** A declared topic with the configs that the feature has given it, which are no drift. @param actual the topic's own configs */
  readonly withOwnConfigs: (topic: Topic, actual: Topic['config']) => Topic;
  /** fams-ops is a super user, so no ACL keeps it from writing. @throws AppError DATA_REFUSED */
  readonly requireWritesAllowed: (topic: string) => void;
}

const NONE: FeatureResources = {
  topics: [],
  unconsumedTopics: [],
  principals: [],
  ownsAcl: () => false,
  withoutOwnAccess: (state) => state,
  withOwnConfigs: (topic) => topic,
  requireWritesAllowed: () => undefined,
};

export const featureResourcesOf = (resolved: { readonly featureResources?: FeatureResources }): FeatureResources =>
  resolved.featureResources ?? NONE;
