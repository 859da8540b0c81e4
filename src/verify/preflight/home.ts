import { check, facts, crit, ok } from '../../model/checks/check.js';
import { evaluateEachHost } from './hosts.js';

export const hostHome = check({
  id: 'host.home',
  title: 'The home directory is writable',
  phase: 'before',
  needs: { facts },
  explain: 'Software, data and configuration are stored under paths.home by default, so the service account must own that directory.',
  judge: ({ facts }, resolved) =>
    evaluateEachHost(facts, resolved, ({ host, user, homeWritable }, [first]) => {
      if (first === undefined) return [];
      const { home } = first.instance.host;
      const problem = `${home} does not exist or is not writable by ${user}`;
      const fix = `Create ${home} on ${host}, owned by ${user}, or set paths.home to another directory.`;
      return [homeWritable ? ok(host, home, `${user} can write to ${home}`) : crit(host, home, problem, fix)];
    }),
});
