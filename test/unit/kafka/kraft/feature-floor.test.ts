import { expect, it } from 'vitest';
import { canRunOn, mergeFloors, type FeatureFloor } from '../../../../src/kafka/kraft/releases/feature-floor.js';

const CREATED = { release: '4.3.2', levels: { 'metadata.version': 30 } };
const FINALIZED = { release: '4.4.1', levels: { 'metadata.version': 33, 'share.version': 2 } };
const usable = (floor: FeatureFloor): readonly string[] =>
  ['4.2.2', '4.3.0', '4.4.0', '4.5.0'].filter((version) => canRunOn(version, floor));

it('allows an earlier patch release, but no minor release before the one that created or finalized the cluster', () => {
  expect(usable(CREATED)).toEqual(['4.3.0', '4.4.0', '4.5.0']);
  expect(usable(FINALIZED)).toEqual(['4.4.0', '4.5.0']);
});

it('keeps the highest levels after they were lowered with kafka-features.sh', () => {
  expect(mergeFloors(FINALIZED, CREATED)).toEqual(FINALIZED);
  expect(mergeFloors(CREATED, FINALIZED)).toEqual(FINALIZED);
});
