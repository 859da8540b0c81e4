// Registry of the preflight checks of features. See "Add a feature" in docs/development/extending.md.
import { hostProgram } from '../features/applications/checks/program.js';
import { hostPython } from '../features/applications/checks/python.js';
import { hostSparkStorage } from '../features/applications/checks/storage.js';
import type { Check } from '../model/check.js';

export const featurePreflightChecks: readonly Check[] = [hostPython, hostProgram, hostSparkStorage];
