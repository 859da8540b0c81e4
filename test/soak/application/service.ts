// The service with two instances that runs beside the PySpark application. It is written in Perl, which even a reinstalled host has.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { askService, SERVICE } from '../../support/applications/service.js';
import { waitUntil } from '../../support/runner/wait-until.js';
import type { Site } from '../site.js';
import { APPLICATION_HOSTS, APPLICATION_USER, type DesiredApplication } from './inventory.js';

const RECOVERY_MS = 180_000;

export const serviceEntry = (address: (host: number) => string, hosts: readonly number[] = APPLICATION_HOSTS): object => ({
  ...SERVICE,
  command: ['perl', 'api.pl'],
  hosts: hosts.map(address),
  user: APPLICATION_USER,
  memory: '64m',
});

export function writeSoakService({ bed }: Site, { version }: DesiredApplication): void {
  const script = String.raw`use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => ${SERVICE.ready.port}, Listen => 16, ReuseAddr => 1) or die $!;
while (my $client = $server->accept) {
  while (<$client>) { last if /^\r?$/ }
  print $client "HTTP/1.0 200 OK\r\n\r\n${version}";
}
`;
  mkdirSync(join(bed.home, SERVICE.file), { recursive: true });
  writeFileSync(join(bed.home, SERVICE.file, 'api.pl'), script);
}

export const expectService = (
  { bed }: Site,
  { version }: DesiredApplication,
  hosts: readonly number[] = APPLICATION_HOSTS,
): Promise<void> =>
  waitUntil(`version ${version} of the service on both hosts`, RECOVERY_MS, async () => {
    const answers = await askService(bed, hosts);
    return answers.every((answer) => answer === String(version)) || answers.join();
  });
