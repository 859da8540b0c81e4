// Builds src/ with the heartbeat component. The build differs from dist/ only by one entry in each of the three registries.
import { cpSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const COMPONENT = fileURLToPath(new URL('component.ts', import.meta.url));

/** By file in src/: the end of its list, and the export to add there. */
const REGISTRATIONS = [
  { file: 'registry/specs.ts', end: /(?<=const SPEC_SOURCES[^;]*?),?\s*\];/, entry: 'heartbeatSpecsFor' },
  { file: 'registry/live.ts', end: /(?<=const componentRuntimes[^;]*?),?\s*\};/, entry: 'heartbeatRuntime' },
  { file: 'registry/software.ts', end: /(?<=const softwareSourcesOf[^;]*?),?\s*\];/, entry: 'heartbeatSoftware' },
];

function register(code: string, path: string): string | null {
  const registration = REGISTRATIONS.find(({ file }) => path === join(ROOT, 'src', file));
  if (registration === undefined) return null;
  const { end, entry } = registration;
  if (!end.test(code)) throw new Error(`${path} has no registry that matches ${String(end)}`);
  return `import { ${entry} } from ${JSON.stringify(COMPONENT)};\n${code.replace(end, (text) => `, ${entry}${text}`)}`;
}

/** @param dir an empty directory. @param input source files, by their name in `dir`/dist */
export async function buildWithHeartbeat(dir: string, input: Readonly<Record<string, string>>): Promise<void> {
  for (const name of ['bin', 'package.json']) cpSync(join(ROOT, name), join(dir, name), { recursive: true });
  for (const name of ['node_modules', 'templates', 'protocol', 'jobs', 'inventory', 'docs', 'oclif.manifest.json'])
    symlinkSync(join(ROOT, name), join(dir, name));
  await build({
    cwd: ROOT,
    input,
    platform: 'node',
    external: /^[^./]/,
    plugins: [{ name: 'register', transform: { filter: { id: /\/src\/registry\// }, handler: register } }],
    output: { dir: join(dir, 'dist'), format: 'esm', chunkFileNames: 'chunks/[name]-[hash].js' },
  });
}

/** @returns the program to run */
export async function buildCliWithHeartbeat(dir: string): Promise<string> {
  const commands = readdirSync(join(ROOT, 'src/commands'), { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  const entries = ['main', 'cli/help', 'cli/command-not-found', ...commands.map((name) => `commands/${name.replace(/\.ts$/, '')}`)];
  await buildWithHeartbeat(dir, Object.fromEntries(entries.map((name) => [name, join(ROOT, 'src', `${name}.ts`)])));
  return join(dir, 'bin/run.js');
}
