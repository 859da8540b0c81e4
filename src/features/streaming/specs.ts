import { maxJavaOf } from './spark/releases.js';
import type { KafkaRelease } from '../../kafka/index.js';
import type { ComponentSpec } from '../../model/component.js';
import { calculatorSpec } from './calculator/spec.js';
import { producerSpec } from './producer/spec.js';
import { sparkGenerationOf } from './spark/generations.js';
import { sparkMasterSpec } from './spark/master/spec.js';
import { sparkWorkerSpec } from './spark/worker/spec.js';

/** No streaming component has a node id or stores data. */
const STATELESS = { tier: 'streaming', id: null, roster: null, formsQuorum: false, deployedConfig: null } as const;

/** The specs of Spark and the jobs, with the settings of the Spark version that goes with this Kafka release. */
export function streamingSpecsFor({ specs: kafka, sparkVersion }: KafkaRelease): readonly ComponentSpec[] {
  const { keys, minJava } = sparkGenerationOf({ software: { spark: { version: sparkVersion } } });
  const specs = [sparkMasterSpec, sparkWorkerSpec, producerSpec, calculatorSpec];
  const known = [...kafka, ...specs].map(({ name }) => name);
  return specs.map((spec) => ({
    ...spec,
    ...STATELESS,
    keys,
    minJava,
    maxJava: maxJavaOf,
    needs: spec.needs.filter((name) => known.includes(name)),
  }));
}
