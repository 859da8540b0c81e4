// For the fakes of a host that take the place of templates/scripts/file.sh.

/** Decodes its TEXT argument. */
export const fileTextOf = (argument: string): string =>
  Buffer.from(
    argument.replace(/\\0([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8))),
    'latin1',
  ).toString();
