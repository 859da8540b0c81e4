// The names in Python requirements.

export const canonicalNameOf = (name: string): string => name.toLowerCase().replaceAll(/[-_.]+/g, '-');

/** Empty for a path. */
export const packageNameIn = (requirement: string): string => canonicalNameOf(/^[\w.-]+(?![\w./-])/.exec(requirement)?.[0] ?? '');

export const extrasIn = (requirement: string): readonly string[] => /\[([^\]]*)\]/.exec(requirement)?.[1]?.match(/[\w.-]+/g) ?? [];
