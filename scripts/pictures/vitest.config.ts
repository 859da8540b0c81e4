// Config for "npm run pictures", which generates the manual's pictures from real runs in the test bed.
import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    include: ['scripts/pictures/**/*.picture.ts'],
    pool: 'forks',
    fileParallelism: false,
    disableConsoleIntercept: true,
    reporters: ['default'],
    testTimeout: 900_000,
    hookTimeout: 600_000,
  },
});
