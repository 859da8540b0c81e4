// Finds the reason in a Java stack trace.
const MAX_LENGTH = 2000;

/** One line. Many errors quote a statement or a record first, and give their reason last, so a long one loses its middle. */
export function shortenError(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim();
  return line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH / 2)} [...] ${line.slice(-MAX_LENGTH / 2)}` : line;
}

/** The exceptions of a trace with their messages, which can have several lines. Outermost first, and without their packages. */
const exceptionsIn = (trace: string): readonly string[] =>
  trace.split(/^Caused by: /m).map((part) => {
    const [message = ''] = part.split(/\n\t(?:at |\.\.\. \d|Suppressed: )/, 1);
    return shortenError(message.replace(/^([a-z]\w*\.)*/, ''));
  });

/** Kafka's clients get only an error code from the broker. The exception that wraps it says which resource was refused. */
const lacksSubject = (exception: string): boolean => /^\w+(: null|: [\w ]*uthorization failed\.?)?$/.test(exception);

/** The innermost exception of a Java stack trace, in one line. */
export function rootCauseOf(trace: string): string {
  const exceptions = exceptionsIn(trace);
  const cause = exceptions.at(-1) ?? '';
  const [type = ''] = cause.split(':');
  const context = lacksSubject(cause) ? exceptions.findLast((one) => !one.includes(type) && !lacksSubject(one)) : undefined;
  return context === undefined ? cause : `${context} (${cause})`;
}

/** Connect 4.3 cannot change the offsets of a source that was stopped repeatedly without ever having had a task, until it has had one. */
export const lacksTaskGeneration = (error: string): boolean => error.includes('ClusterConfigState.taskConfigGeneration');

/** If the leader cannot start a round of zombie fencing, it fails every later one for that connector until it restarts (Connect 4.3). */
export const isFencingStuck = (error: string): boolean => error.includes('before adding callbacks for this zombie fencing');
