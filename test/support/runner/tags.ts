// The Vitest tags. Each names something that a test needs, and the test is skipped on a machine that lacks it.
import { findInPath, TOOLS } from '../../../scripts/tools.mjs';

export interface Tag {
  readonly name: string;
  readonly skip: boolean;
  /** Why a test with this tag is skipped. */
  readonly description: string;
}

export const TAGS: readonly Tag[] = [
  { name: 'linux', skip: process.platform !== 'linux', description: 'needs Linux' },
  { name: 'root', skip: process.getuid?.() !== 0, description: 'needs root' },
  ...Object.keys(TOOLS).map((name) => ({ name, skip: findInPath(name) === undefined, description: `${name} is not installed` })),
];
