// The systemd unit quotes any home directory as a single argument.
import { expect, it } from 'vitest';
import { hostDirsOf } from '../../../src/service-files/paths.js';
import { systemdUnitFile } from '../../../src/service-files/jvm-service.js';
import { clusterFor } from '../../support/fixtures/facts.js';

it('starts the supervisor from a path with characters that are special to systemd', () => {
  const { cluster } = clusterFor({ hosts: [{ address: '10.0.0.1', home: '/srv/100% "a\\b" $HOME' }] });
  const [host] = cluster.hosts;
  if (host === undefined) throw new Error('no host');
  const { path, text, mode } = systemdUnitFile('kafka', hostDirsOf(cluster, host), 180_500);
  expect([path, mode]).toEqual(['/srv/100% "a\\b" $HOME/.fams-ops/fams/bin/fams-ops-fams-kafka.service', 0o644]);
  const base = '/srv/100%% \\"a\\\\b\\" $$HOME/.fams-ops/fams';
  expect(text).toContain(`\nExecStart=/bin/sh "${base}/bin/supervise.sh" "${base}" kafka\n`);
  expect(text).toContain('\nTimeoutStopSec=181\n');
});
