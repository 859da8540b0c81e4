// application.secrets: a launch with another cluster's variables leaves a program that runs, and cannot log in anywhere.
import { errorMessageOf } from '../../../errors/app-error.js';
import { asDrift, check, conditional, facts, notCompared, ok, ops, remedy, unknown, warn } from '../../../model/checks/check.js';
import { ANY_APPLICATION } from '../../../model/queries/applications.js';
import { activeEnvFileOf } from '../../../model/queries/secrets.js';
import { deployedApplicationsOf } from '../plan/deployed.js';
import { planSecrets } from '../plan/secrets.js';

export const applicationSecrets = check({
  id: 'application.secrets',
  title: 'Applications have the secrets of the envFile',
  of: ANY_APPLICATION,
  needs: { facts },
  explain:
    "Warns if the secrets on an application's host differ from those in the envFile. Without that file nothing is compared, because " +
    "the shell's variables may be those of another cluster.",
  judge: ({ facts }, resolved, placed) =>
    deployedApplicationsOf({ ...resolved, placed }, facts).map((one) => {
      const target = `${one.placed.instance.host.name}/${one.placed.instance.component}`;
      const file = activeEnvFileOf(resolved.cluster);
      if (one.host?.secrets[one.paths.secrets]?.kind !== 'there') return ok(target, null, 'has no secrets');
      if (file === null) return notCompared(target, 'there is no envFile');
      try {
        if (planSecrets(one, resolved.cluster, {}).actions.length === 0) return ok(target, null, `no secret differs from ${file}`);
        return asDrift(
          warn(target, null, `has other secrets than ${file}`, remedy`If that file is right, run ${conditional(ops.launch)}.`),
        );
      } catch (error) {
        return unknown(target, errorMessageOf(error), `Correct ${file}.`);
      }
    }),
});
