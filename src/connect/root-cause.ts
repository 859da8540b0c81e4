const MAX_LENGTH = 300;

/** The innermost exception of a Java stack trace, in one line and without its package. */
export function rootCauseOf(trace: string): string {
  const lines = trace.split('\n');
  const innermost = lines.findLast((line) => line.startsWith('Caused by: ')) ?? lines[0] ?? '';
  const cause = innermost.replace(/^(Caused by: )?([a-z]\w*\.)*/, '').trim();
  return cause.length > MAX_LENGTH ? `${cause.slice(0, MAX_LENGTH)}...` : cause;
}

/** If the leader cannot start a round of zombie fencing, it fails every later one for that connector until it restarts (Connect 4.3). */
export const isFencingStuck = (error: string): boolean => error.includes('before adding callbacks for this zombie fencing');
