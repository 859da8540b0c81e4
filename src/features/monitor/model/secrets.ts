// Keeps the monitor's URLs and credentials out of text. A server or restic may quote any part of one.

/** A shorter part of a path or a query is no token. */
const MIN_PART_CHARS = 6;

export function decodeUrlPart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function partsOf(secret: string): readonly string[] {
  const [, user = '', password = '', rest = ''] = /\/\/(?:([^:/]*)(?::(.*))?@)?[^/?]*(.*)/.exec(secret) ?? [];
  return [secret, password, ...[user, ...rest.split(/[/?&=:]/)].filter(({ length }) => length >= MIN_PART_CHARS)].flatMap((part) => [
    part,
    decodeUrlPart(part),
  ]);
}

export const withoutSecrets = (text: string, secrets: readonly (string | undefined)[]): string =>
  secrets
    .flatMap((secret) => partsOf(secret?.trim() ?? ''))
    .filter((part) => part !== '')
    .toSorted((a, b) => b.length - a.length)
    .reduce((rest, part) => rest.replaceAll(part, '***'), text);

/** The variables of restic and its backends. */
export const isResticVariable = (name: string): boolean => /^(RESTIC|AWS|MINIO|B2|AZURE|GOOGLE|OS|ST|RCLONE)_/.test(name);
