// Builds the jars of the default example and of the Kafka 4 brokers' hosts if their sources changed. A Kafka 0.8 cluster runs without them,
// so missing Maven, JDK or network access is just a one-line warning, while a compilation error fails the build. A package needs every jar.
import { cacheDirectory } from '../dist/bundle/cache.js';
import { MODULES_OF_BUILD, obtainJobsJar, packageJars } from '../dist/bundle/jobs-jar.js';
import { isPackaging } from './packaging.mjs';
import { createProgress } from './progress.mjs';

const { log, detail } = createProgress();
const options = { offline: false, cacheDir: cacheDirectory(process.env), progress: log, detail };
try {
  if (isPackaging()) await packageJars(options);
  else for (const module of MODULES_OF_BUILD) await obtainJobsJar(options, module);
} catch (error) {
  log(
    `${isPackaging() ? 'error: Cannot package fams-ops without its jars' : 'Could not build the jobs jar'}. ${error.message}. ${error.todo?.[0] ?? ''}`,
  );
  process.exitCode = isPackaging() || error.message.includes('COMPILATION ERROR') ? 1 : 0;
}
