// Config for "npm run pictures", which generates the README's pictures from a real run in the test bed.
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    include: ['scripts/pictures/**/*.picture.ts'],
    pool: 'forks',
    disableConsoleIntercept: true,
    reporters: ['default'],
    testTimeout: 900_000,
    hookTimeout: 600_000,
  },
});
