// Strips comments from a service's files, so that rewording them restarts nothing. Ambiguous text is kept.

/** The one kind of comment that counts: it stands for a certificate, whose file is secret and so cannot be watched. */
const CERTIFICATE_COMMENT = /^#.* (from \S+ until \S+, signed by .+)$/;

/** A message as the quorum members of releases up to 0.5.0 were started with it, and as it is now. Nothing else would restart them. */
const REWORDED_MESSAGE = [
  '%s has no record (fams-ops.json) of %s: is its disk mounted? Nothing was started.',
  '%s lacks the identity file (fams-ops.json) of %s: is the right disk mounted?',
] as const;

/** A file of an unknown type is returned unchanged. */
export function withoutComments(path: string, text: string): string {
  if (/\.(run|before)$/.test(path)) return scriptWithoutComments(text);
  // In a YAML block scalar, a line that starts with # is data.
  const hasLineComments = /\.(properties|visitors)$/.test(path) || (path.endsWith('.yaml') && !/[:-] +[|>][-+\d]*$/m.test(text));
  return hasLineComments ? withoutCommentLines(text) : text;
}

function withoutCommentLines(text: string): string {
  const lines = text.split(/\r\n|\n|\r/);
  const kept = lines.flatMap((line, i) => {
    const continuesValue = lines[i - 1]?.endsWith('\\') === true;
    if (continuesValue || !/^[ \t]*(#|$)/.test(line)) return [line];
    return CERTIFICATE_COMMENT.exec(line)?.slice(1) ?? [];
  });
  return kept.join('\n');
}

/** Here-documents, quotes and escapes, in which # is data; or, captured, a comment line or an empty line. */
const SHELL_TOKEN = /<<(\w+).*\n[^]*?^\1$|'[^']*'|"(?:\\[^]|[^"\\])*"|\\\n[ \t]*(?:#.*\n|\n)?|\\.|(^[ \t]*(?:#.*)?\n)/gm;

function scriptWithoutComments(text: string): string {
  const code = text.replace(SHELL_TOKEN, (token: string, _: unknown, comment: unknown) => (comment === undefined ? token : ''));
  return code.replace(...REWORDED_MESSAGE);
}
