// Builds the jar of the default example if its sources changed. Only `launch` needs it, so missing Maven, JDK or network access is just a
// one-line warning, while a compilation error fails the build. A package needs every jar.
import { cacheDirectory } from '../dist/bundle/cache.js';
import { obtainJobsJar, packageJars } from '../dist/bundle/jobs-jar.js';
import { isPackaging } from './packaging.mjs';
import { createProgress } from './progress.mjs';

const { log, detail } = createProgress();
const options = { offline: false, cacheDir: cacheDirectory(process.env), progress: log, detail };
try {
  await (isPackaging() ? packageJars(options) : obtainJobsJar(options));
} catch (error) {
  log(
    `${isPackaging() ? 'error: Cannot package fams-ops without its jars' : 'Could not build the jobs jar'}. ${error.message}. ${error.todo?.[0] ?? ''}`,
  );
  process.exitCode = isPackaging() || error.message.includes('COMPILATION ERROR') ? 1 : 0;
}
