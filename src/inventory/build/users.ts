// Applies the defaults of `users`.
import type { KafkaUser } from '../../model/cluster.js';
import { parseByteRate } from '../../util/units.js';
import type { Inventory } from '../schema/schema.js';

export const buildUsers = ({ users = [] }: Inventory): readonly KafkaUser[] =>
  users.map(({ name, read = [], write = [], manage = [], groups, transactions = [], quota: { produce, consume } = {} }) => ({
    name,
    read,
    write,
    transactions,
    groups: groups ?? (read.length + manage.length === 0 ? [] : [name, `${name}-*`]),
    ...(manage.length > 0 && { manage }),
    ...((produce ?? consume) !== undefined && {
      quota: {
        ...(produce !== undefined && { produce: parseByteRate(produce) }),
        ...(consume !== undefined && { consume: parseByteRate(consume) }),
      },
    }),
  }));
