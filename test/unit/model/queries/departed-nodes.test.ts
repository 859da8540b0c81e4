// Deciding which nodes to unregister after they have left the inventory.
import { describe, expect, it } from 'vitest';
import { nodesRemovedFromInventory, nodesToUnregister } from '../../../../src/model/queries/departed-nodes.js';
import type { RegisteredNode } from '../../../../src/model/observed.js';
import { metadata, resolvedCluster, topic, withPartition } from '../../../support/fixtures/evidence.js';

const resolved = resolvedCluster({ topics: [topic('t')] });
const clusterMetadata = metadata(resolved);
const node = (id: number, change: Partial<RegisteredNode> = {}): RegisteredNode => ({
  component: 'kafka',
  id,
  address: '10.0.0.9',
  alive: false,
  voterDirectoryIds: [],
  ...change,
});

describe('a node that is not in the inventory', () => {
  it('is identified by component and id', () => {
    const registered = [node(0), node(1, { alive: true }), node(7), node(0, { component: 'controller', voterDirectoryIds: ['d'] })];
    expect(nodesRemovedFromInventory(resolved, registered)).toEqual(registered.slice(2));
  });

  it('is unregistered once it is stopped and has no replicas', () => {
    expect(nodesToUnregister(resolved, [node(7), node(8, { alive: true })], clusterMetadata)).toEqual([node(7)]);
    expect(nodesToUnregister(resolved, [node(7)], withPartition(clusterMetadata, 0, { replicas: [0, 7] }))).toEqual([]);
  });
});
