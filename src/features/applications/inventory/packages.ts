// Packages for another Spark get only a warning: a program may never load them, and an error would block every command.
import type { FeatureRuleContext } from '../../../inventory/feature-context.js';
import { packageMismatchOf, parseCoordinates } from '../model/package-fit.js';
import { applicationsOf, usesSpark } from '../model/settings.js';

export function checkPackages({ cluster, problems }: FeatureRuleContext): void {
  for (const [i, application] of applicationsOf(cluster).entries()) {
    if (!usesSpark(application)) continue;
    for (const [j, text] of application.program.packages.entries()) {
      const mismatch = packageMismatchOf(parseCoordinates(text), cluster.software.spark.version);
      if (mismatch !== null) problems.warning(['applications', i, 'packages', j], mismatch.problem, mismatch.fix);
    }
  }
}
