// Vitest reporter that hands its counts to scripts/suites.mjs or, in a run by hand, prints the summary itself.
import { relative } from 'node:path';
import type { Reporter, TestCase, TestModule, TestSuite } from 'vitest/node';
import { appendCounts, formatTestSummary, type FileCounts } from '../../../scripts/summary.mjs';
import { installAdvice } from '../../../scripts/tools.mjs';
import { TAGS } from './tags.js';

export default class ClosingLine implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
    const files = [...modules.map(countsOf), { file: 'errors outside the tests', passed: 0, failed: errors.length, skipped: [] }];
    const usedTags = modules.flatMap((module) => [...module.children.allTests()].flatMap(({ tags }) => tags));
    const countsFile = process.env['FAMS_OPS_TEST_COUNTS'];
    if (countsFile !== undefined) appendCounts(countsFile, files);
    process.on('exit', () => {
      process.stdout.write(`\n${installAdvice(usedTags)}${countsFile === undefined ? formatTestSummary(files) : ''}`);
    });
  }
}

function countsOf(module: TestModule): FileCounts {
  // A file that failed to load has no tests, only module errors.
  const count = { passed: 0, failed: module.errors().length > 0 ? 1 : 0 };
  const skipped: string[] = [];
  for (const test of module.children.allTests()) {
    const { state } = test.result();
    if (state === 'passed' || state === 'failed') count[state] += 1;
    else skipped.push(reasonOf(test));
  }
  for (const suite of module.children.allSuites()) count.failed += suite.errors().length;
  return { file: relative(process.cwd(), module.moduleId), ...count, skipped };
}

/** The skip reason: what a tag names and the machine lacks, the `context.skip` note, or the skipped suite's title after its first colon. */
function reasonOf(test: TestCase): string {
  const unmet = TAGS.find(({ name, skip }) => skip && test.tags.includes(name));
  if (unmet !== undefined) return unmet.description;
  const result = test.result();
  if (result.state === 'skipped' && result.note !== undefined) return result.note;
  if (test.options.mode === 'run') return 'a hook failed, or the run ended early';
  return outermostSkipped(test).name.replace(/^.*?: /, '');
}

function outermostSkipped(task: TestCase | TestSuite): TestCase | TestSuite {
  const { parent } = task;
  return parent.type === 'suite' && parent.options.mode === 'skip' ? outermostSkipped(parent) : task;
}
