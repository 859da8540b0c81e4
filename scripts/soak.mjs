// Command-line runner for the soak. Bundles test/soak/main.ts, since Node cannot load TypeScript, and runs it.
import { isAbsolute } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { rolldown } from 'rolldown';
import { addSbinToPath } from './tools.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
// Must be inside the repository, to find node_modules.
const file = `${root}reports/soak/main.js`;

/** The test support finds its scripts and Java programs relative to its source files. */
const keepSourceUrls = {
  name: 'keep-source-urls',
  transform: (code, id) => code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id).href)),
};

const bundle = await rolldown({
  cwd: root,
  input: `${root}test/soak/main.ts`,
  platform: 'node',
  plugins: [keepSourceUrls],
  external: (id) => !id.startsWith('.') && !isAbsolute(id),
  logLevel: 'silent',
});
await bundle.write({ file, format: 'esm', codeSplitting: false });
await bundle.close();

addSbinToPath();
// The bundle parses the arguments after `--`.
await import(file);
