// Strips comments and message texts from a service's files, so that rewording them restarts nothing. Ambiguous text is kept.

/** The one kind of comment that counts: it stands for a certificate, whose file is secret and so cannot be watched. */
const CERTIFICATE_COMMENT = /^#.* (from \S+ until \S+, signed by .+)$/;

/** Messages in start scripts, as releases up to 0.5.0 worded them and as they are now. */
const REWORDED_MESSAGES: readonly (readonly [before: string, now: string])[] = [
  [
    '%s has no record (fams-ops.json) of %s: is its disk mounted? Nothing was started.',
    '%s lacks the identity file (fams-ops.json) of %s: is the right disk mounted?',
  ],
  ['it asks ZooKeeper whether its last session has ended', 'checking whether its previous ZooKeeper session has expired'],
  ['it waits for ZooKeeper, which does not answer', 'waiting for ZooKeeper, which is not responding'],
  [
    'it waits until ZooKeeper has ended its last session: it was not stopped cleanly, or could not say so to ZooKeeper',
    'waiting for its previous ZooKeeper session to expire, because it was not closed cleanly',
  ],
  [
    'the last start did not load the logs in %s to the end: they are checked now',
    'the previous start did not finish loading the logs in %s, so they are recovered now',
  ],
];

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
  return REWORDED_MESSAGES.reduce((script, [before, now]) => script.replace(before, now), code);
}
