// Runs slow test files first, so that none is left running alone at the end.
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Files that take a minute or more, slowest first. */
const LONG = [
  'world/mutations',
  'world/world',
  'unit/service/supervise',
  'cli/secret-leaks',
  'unit/apply/executors-killed',
  'cluster/commands-kraft',
  'cluster/commands-zookeeper',
].map((name) => `/test/${name}.test.ts`);

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const order = ({ project, moduleId }: TestSpecification): readonly [number, number] => {
      const place = LONG.findIndex((name) => moduleId.endsWith(name));
      return [project.config.sequence.groupOrder, place === -1 ? LONG.length : place];
    };
    return (await super.sort(files)).toSorted((a, b) => {
      const [groupA, placeA] = order(a);
      const [groupB, placeB] = order(b);
      return groupA - groupB || placeA - placeB;
    });
  }
}
