// Bundle errors. All are raised before any host is changed.
import { AppError, type ErrorLocation } from '../errors/app-error.js';
import type { SoftwareProduct, RequiredRelease } from './product.js';

const DOWNLOAD_AGAIN = 'Download the archive again from a trusted source.';
const FETCH_ONCE = 'Run "fams-ops bundle" once with network access.';

/** The error for an archive that is readable but not acceptable. `reason` follows "The archive was rejected: " in the message. */
export function bundleRefusedError(archive: string, reason: string, todo: readonly string[] = [DOWNLOAD_AGAIN]): AppError {
  return new AppError('BUNDLE_REFUSED', `The archive was rejected: ${reason}`, { where: { file: archive }, todo });
}

export function bundleMissingError(problem: string, where: ErrorLocation, todo: readonly string[], cause?: unknown): AppError {
  return new AppError('BUNDLE_MISSING', problem, { where, todo, cause });
}

/** The software could be fetched, but the run is offline. */
export class NotCachedError extends AppError {
  /** False for a URL and for Python packages. */
  readonly needsMaven: boolean;

  constructor(problem: string, { needsMaven, where = {}, todo = [FETCH_ONCE] }: NotCachedDetails) {
    super('BUNDLE_MISSING', problem, { where, todo });
    this.needsMaven = needsMaven;
  }
}

interface NotCachedDetails {
  readonly needsMaven: boolean;
  readonly where?: ErrorLocation;
  readonly todo?: readonly string[];
}

export const notCachedError = (what: string, details: NotCachedDetails): AppError =>
  new NotCachedError(`${what} is not in the cache, and --offline prevents downloading it`, details);

export const missingArchiveRemedy = (product: SoftwareProduct, wanted: Pick<RequiredRelease, 'version' | 'scala'>): string =>
  product.archiveRemedy ??
  `Set ${product.name}.bundle to the path or URL of the official archive (${product.officialArchiveName(wanted)}), or to auto to assemble it with Maven.`;

/** Names no package of a fixed version on Debian, where each release has other ones. RHEL 10 has no Java 17, and RHEL 8 to 10 all have 21. */
export const installJdkRemedy = (minVersion = '17'): string =>
  `Install JDK ${minVersion} or later (apt-get install default-jdk-headless, dnf install java-21-openjdk-devel, brew install openjdk) and set JAVA_HOME to it.`;

/** Returns an INTERRUPTED error if `signal` was aborted, otherwise `thrown`. */
export function toInterruptedIfAborted(thrown: unknown, signal: AbortSignal | undefined, work: string): unknown {
  if (signal?.aborted !== true) return thrown;
  const todo = ['Run the command again; no partial file was left behind.'];
  return new AppError('INTERRUPTED', `${work} was interrupted`, { todo, cause: thrown });
}
