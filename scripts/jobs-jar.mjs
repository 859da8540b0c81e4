// Builds the jobs jar if its sources changed. Only `launch` needs the jar, so missing Maven, JDK or network access is just a one-line
// warning. A compilation error fails the build.
import { cacheDirectory } from '../dist/bundle/cache.js';
import { obtainJobsJar } from '../dist/bundle/jobs-jar.js';
import { createProgress } from './progress.mjs';

const { log, detail } = createProgress();
try {
  await obtainJobsJar({ offline: false, cacheDir: cacheDirectory(process.env), progress: log, detail });
} catch (error) {
  const compiles = !error.message.includes('COMPILATION ERROR');
  log(`Could not build the jobs jar. ${error.message}. ${error.todo?.[0] ?? ''}`);
  process.exitCode = compiles ? 0 : 1;
}
