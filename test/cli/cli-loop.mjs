// Runs the built CLI's `main` once for each argument list that the parent sends. See resident-cli.ts.
import { pathToFileURL } from 'node:url';

const [cliPath, endMarker] = process.argv.slice(2);
const cliUrl = pathToFileURL(cliPath);
const { main } = await import(new URL('../dist/main.js', cliUrl).href);

// `main` adds its signal handlers on every call, and ends with process.exit.
process.setMaxListeners(0);
const exit = process.exit.bind(process);
process.exit = () => undefined;
process.on('disconnect', () => exit());

process.on('message', async (argv) => {
  process.exitCode = 0;
  await main(argv, cliUrl.href);
  for (const stream of [process.stdout, process.stderr]) stream.write(`${endMarker}${process.exitCode}\n`);
});
