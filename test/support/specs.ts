// The components of a Kafka 0.8 cluster, in start order.
import { componentSpecsFor } from '../../src/registry/specs.js';

export const specs = componentSpecsFor({ kafka: { version: '0.8.2.1' } });
