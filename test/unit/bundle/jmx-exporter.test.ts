import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { obtainBundle } from '../../../src/bundle/obtain.js';
import { identifyJmxExporterBundle, JMX_EXPORTER_RELEASE, jmxExporterProduct } from '../../../src/bundle/products/jmx-exporter.js';
import { jmxExporterJarPath } from '../../../src/model/queries/metrics.js';

describe('the JMX exporter bundle', () => {
  let cacheDir: string;
  beforeEach(async () => {
    cacheDir = await mkdtemp(join(tmpdir(), 'fams-ops-exporter-'));
  });
  afterEach(() => rm(cacheDir, { recursive: true }));

  const obtain = (offline: boolean) =>
    obtainBundle(jmxExporterProduct, JMX_EXPORTER_RELEASE, { offline, cacheDir, progress: () => undefined });

  it('has a remedy that names no bundle key when it is missing offline', async () => {
    await expect(obtain(true)).rejects.toMatchObject({
      code: 'BUNDLE_MISSING',
      todo: [expect.stringContaining('fams-ops bundle'), 'Or remove the metrics key from the inventory.'],
    });
  });

  it('has the digest that its lock file predicts, and is then available offline', { tags: ['mvn'] }, async () => {
    const { digest, files } = await identifyJmxExporterBundle();
    expect(files).toContain(jmxExporterJarPath(JMX_EXPORTER_RELEASE.version));
    expect(await obtain(false)).toMatchObject({ digest });
    expect(await obtain(true)).toMatchObject({ digest });
  });
});
