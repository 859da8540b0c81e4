import { BlockList, isIP } from 'node:net';

/** Networks that are not routed on the internet, including carrier-grade NAT and link-local ranges. */
const PRIVATE_NETWORKS = new BlockList();
for (const [network, bits] of [
  ['10.0.0.0', 8],
  ['100.64.0.0', 10],
  ['127.0.0.0', 8],
  ['169.254.0.0', 16],
  ['172.16.0.0', 12],
  ['192.168.0.0', 16],
] as const)
  PRIVATE_NETWORKS.addSubnet(network, bits);

export const isPublicIpv4 = (address: string): boolean => isIP(address) === 4 && !PRIVATE_NETWORKS.check(address);
