// bundle: downloads and verifies the software that an inventory needs, so that later runs work offline.
import { writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { readBundleLockFile, type BundleLockFile } from '../bundle/lock.js';
import { readJmxExporterLockFile } from '../bundle/products/jmx-exporter.js';
import { kafkaProduct } from '../bundle/products/kafka.js';
import { sparkProduct } from '../bundle/products/spark.js';
import { findLockFile } from '../bundle/project-lock.js';
import { renderSbom } from '../bundle/sbom.js';
import { JMX_EXPORTER } from '../model/queries/metrics.js';
import { AppError, errorReasonOf } from '../errors/app-error.js';
import { loadInventory } from '../inventory/load.js';
import type { Cluster } from '../model/cluster.js';
import { successOutcome, type FlowOptions, type Outcome } from '../run/options.js';
import { obtainSoftware, type SoftwareBundles } from '../run/software.js';
import { featureLockFilesOf, softwareSourcesOf } from '../registry/software.js';

export interface BundleResult {
  readonly bundles: readonly {
    readonly name: string;
    readonly version: string;
    readonly digest: string;
    readonly path: string;
    readonly source: string;
    /** True if this is the unmodified upstream release archive. */
    readonly official: boolean;
    readonly bytes: number;
  }[];
}

/** `sbom` is the output file for the software bill of materials, or null to skip it. */
export async function bundle(options: FlowOptions & { readonly sbom: string | null }): Promise<Outcome<BundleResult>> {
  const { cluster } = await loadInventory(options.inventory);
  const bundles = await obtainSoftware(cluster, null, options);
  if (options.sbom !== null) await writeSbom(options.sbom, cluster, bundles);
  return successOutcome(cluster.name, {
    bundles: Object.values(bundles).map(({ name, version, digest, archive, source, official, bytes }) => ({
      name,
      version,
      digest,
      path: archive,
      source,
      official,
      bytes,
    })),
  });
}

async function writeSbom(file: string, cluster: Cluster, bundles: SoftwareBundles): Promise<void> {
  const { name, software, file: inventory } = cluster;
  const locks: Readonly<Record<string, BundleLockFile | undefined>> = {
    kafka: software.kafka.bundle === 'auto' ? await findLockFile(kafkaProduct, software.kafka, dirname(inventory)) : undefined,
    spark: software.spark.bundle === 'auto' ? await readBundleLockFile(sparkProduct, software.spark) : undefined,
    ...(await featureLockFilesOf(cluster)),
    [JMX_EXPORTER]: await readJmxExporterLockFile(),
  };
  const sources = new Map(softwareSourcesOf(cluster).map((source) => [source.release.name, source]));
  const lockedBundles = await Promise.all(
    Object.values(bundles).map(async (one) => ({ ...one, lock: locks[one.name], libraries: await sources.get(one.name)?.libraries?.() })),
  );
  await writeFile(file, renderSbom(name, lockedBundles)).catch((cause: unknown) => {
    throw new AppError('USAGE', `Cannot write the SBOM: ${errorReasonOf(cause)}.`, {
      where: { file },
      todo: ['Choose another file with --sbom.'],
      cause,
    });
  });
}
