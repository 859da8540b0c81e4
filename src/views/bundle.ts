import type { BundleResult } from '../flows/bundle.js';
import { formatTable } from './terminal/table.js';

export const formatSoftwareBundles = ({ bundles }: BundleResult): string =>
  formatTable(
    bundles.map(({ name, version, bytes, digest, path, source, official }) => [
      `${name} ${version}`,
      `${bytes} bytes`,
      digest.slice(0, 12),
      path,
      `from ${source}${official ? ' (official archive)' : ''}`,
    ]),
  );
