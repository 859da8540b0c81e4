// All preflight checks, in the order in which an operator would troubleshoot.
import type { Check } from '../../model/check.js';
import { featurePreflightChecks } from '../../registry/preflight.js';
import { hostCores } from './cores.js';
import { hostData } from './data.js';
import { hostDirectories } from './directories.js';
import { hostDiskRoots } from './disk-roots.js';
import { hostFileLimit } from './file-limit.js';
import { hostFileSystem } from './file-system.js';
import { hostForwarding } from './forwarding.js';
import { hostHome } from './home.js';
import { hostJavaFits } from './java.js';
import { hostJvmOptions } from './jvm-options.js';
import { hostJvm } from './jvm.js';
import { hostLogout } from './logout.js';
import { hostLoopback } from './loopback.js';
import { hostMemoryFits } from './memory.js';
import { hostNamesKnown } from './names.js';
import { hostNativeCode } from './native-code.js';
import { hostOwnName } from './own-name.js';
import { hostPortsFree } from './ports.js';
import { hostReach } from './reach.js';
import { hostSoftware } from './software.js';
import { hostDiskSpace } from './space.js';
import { hostSwap } from './swap.js';
import { hostTools } from './tools.js';

export const preflightChecks: readonly Check[] = [
  hostTools,
  hostHome,
  hostJavaFits,
  hostDiskSpace,
  hostPortsFree,
  hostMemoryFits,
  hostLoopback,
  hostCores,
  hostNamesKnown,
  hostData,
  hostSoftware,
  hostDiskRoots,
  hostDirectories,
  hostJvm,
  hostJvmOptions,
  hostFileLimit,
  hostFileSystem,
  hostNativeCode,
  hostSwap,
  hostOwnName,
  hostLogout,
  hostForwarding,
  hostReach,
  ...featurePreflightChecks,
];
