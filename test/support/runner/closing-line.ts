// Vitest reporter that prints the summary from scripts/summary.mjs.
import { relative } from 'node:path';
import type { Reporter, TestCase, TestModule, TestSuite } from 'vitest/node';
import { formatTestSummary, type FileCounts } from '../../../scripts/summary.mjs';
import { installAdvice, missingTools } from '../../../scripts/tools.mjs';

export default class ClosingLine implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
    const missing = missingTools();
    const files = modules.map((module) => countsOf(module, missing));
    process.on('exit', () => {
      process.stdout.write(`\n${installAdvice()}${formatTestSummary(files, errors.length)}`);
    });
  }
}

function countsOf(module: TestModule, missing: readonly string[]): FileCounts {
  // A file that failed to load has no tests, only module errors.
  const count = { passed: 0, failed: module.errors().length > 0 ? 1 : 0 };
  const skipped: string[] = [];
  for (const test of module.children.allTests()) {
    const { state } = test.result();
    if (state === 'passed' || state === 'failed') count[state] += 1;
    else skipped.push(reasonOf(test, missing));
  }
  for (const suite of module.children.allSuites()) count.failed += suite.errors().length;
  return { file: relative(process.cwd(), module.moduleId), ...count, skipped };
}

/** The skip reason: a missing tool named by a tag, the `context.skip` note, or the skipped suite's title after its first colon. */
function reasonOf(test: TestCase, missing: readonly string[]): string {
  const tool = test.tags.find((tag) => missing.includes(tag));
  if (tool !== undefined) return `${tool} is not installed`;
  const result = test.result();
  if (result.state === 'skipped' && result.note !== undefined) return result.note;
  if (test.options.mode === 'run') return 'a hook failed, or the run ended early';
  return outermostSkipped(test).name.replace(/^.*?: /, '');
}

function outermostSkipped(task: TestCase | TestSuite): TestCase | TestSuite {
  const { parent } = task;
  return parent.type === 'suite' && parent.options.mode === 'skip' ? outermostSkipped(parent) : task;
}
