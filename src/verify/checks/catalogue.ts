import type { Check } from '../../model/check.js';
import { hostBoot } from './boot.js';
import { hostBundle } from './bundle.js';
import { hostClock } from './clock.js';
import { hostConfig } from './config.js';
import { hostDeployments } from './deployments.js';
import { hostDisk } from './disk.js';
import { hostFiles } from './files.js';
import { hostIdentity } from './identity.js';
import { hostInventory } from './inventory.js';
import { hostJava } from './java.js';
import { hostLogs } from './logs.js';
import { hostMemory } from './memory.js';
import { hostNames } from './names.js';
import { hostOpenFiles } from './open-files.js';
import { hostPeers } from './peers.js';
import { hostPorts } from './ports.js';
import { hostPublic } from './public.js';
import { hostRoles } from './roles.js';
import { hostService } from './service.js';
import { hostSpare } from './spare.js';
import { hostSsh } from './ssh.js';

export const hostChecks: readonly Check[] = [
  hostSsh,
  hostService,
  hostRoles,
  hostDeployments,
  hostPeers,
  hostPorts,
  hostNames,
  hostIdentity,
  hostInventory,
  hostConfig,
  hostBundle,
  hostJava,
  hostDisk,
  hostFiles,
  hostMemory,
  hostOpenFiles,
  hostLogs,
  hostClock,
  hostBoot,
  hostSpare,
  hostPublic,
];
