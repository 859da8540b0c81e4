// Runs slow test files first, so that none is left running alone at the end, and splits the files for `--shard` by duration.
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { durationOf, splitIntoShards } from './durations.js';

const pathOf = ({ project, moduleId }: TestSpecification): string => relative(project.config.root, moduleId);
const groupOf = ({ project }: TestSpecification): number => project.config.sequence.groupOrder;

export class DurationSequencer extends BaseSequencer {
  override shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {};
    const own = new Set(splitIntoShards(files.map(pathOf), count)[index - 1]);
    return Promise.resolve(files.filter((file) => own.has(pathOf(file))));
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => groupOf(a) - groupOf(b) || durationOf(pathOf(b)) - durationOf(pathOf(a)));
  }
}
