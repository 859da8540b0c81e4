// software.libraries: reports vulnerable libraries in a user-supplied archive. Contacts no host and never blocks a run.
import { check, okFindingWithAdvice, CLUSTER_FINDING_TARGET, ok } from '../../model/checks/check.js';

export const softwareLibraries = check({
  id: 'software.libraries',
  title: 'Bundled libraries have no known, fixable vulnerabilities',
  phase: 'before',
  needs: {},
  explain:
    'The upstream archives contain log4j 1.2 and commons-collections 3.2.1, which have known vulnerabilities. fams-ops never modifies ' +
    'an archive that you supply. Archives that it assembles ("bundle: auto") use reload4j and commons-collections 3.2.2 instead. An ' +
    'archive that is not on this machine yet is not checked; "fams-ops bundle" downloads it.',
  judge: (_, { placed }) => {
    const all = placed.flatMap(({ layout }) => layout.bundles.map(({ bundle }) => bundle));
    const inspected = [...new Map(all.map((bundle) => [bundle.name, bundle])).values()].flatMap(({ name, oldLibraries }) =>
      oldLibraries === undefined ? [] : [{ name, oldLibraries }],
    );
    const vulnerable = inspected.filter(({ oldLibraries }) => oldLibraries.length > 0);
    if (inspected.length > 0 && vulnerable.length === 0)
      return [
        ok(
          CLUSTER_FINDING_TARGET,
          0,
          `no outdated libraries with known vulnerabilities in ${inspected.map(({ name }) => name).join(', ')}`,
        ),
      ];
    return vulnerable.map(({ name, oldLibraries }) =>
      okFindingWithAdvice(
        CLUSTER_FINDING_TARGET,
        oldLibraries.length,
        `the ${name} archive contains libraries with known vulnerabilities: ${oldLibraries.join(' and ')}`,
        `Set ${name}.bundle: auto in the inventory to have fams-ops assemble the same release with patched libraries.`,
      ),
    );
  },
});
