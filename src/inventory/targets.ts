// Parses the host arguments of `init`, including lists, ranges and brace patterns.
import { componentSpecs } from '../registry/specs.js';
import { AppError } from '../errors/app-error.js';
import { validateAddress, quoteForMessage, validateUserName, type FieldValidator } from './schema/fields.js';

export interface SshTarget {
  readonly address: string;
  readonly user: string | null;
  readonly port: number | null;
}

/**
 * @param args each `[user@]host[:port]`, a list (`a,b`), a range (`10.0.0.1-3`) or unexpanded braces (`10.0.0.{1,2,3}`)
 * @throws AppError USAGE for an invalid or duplicate address
 */
export function parseSshTargets(args: readonly string[]): readonly SshTarget[] {
  const targets = args.flatMap(expandBraces).flatMap(splitList).flatMap(expandRange).map(parseTarget);
  if (targets.length === 0) throw usageError('At least one host address is required.');
  const seen = new Set<string>();
  for (const { address } of targets) {
    if (seen.has(address.toLowerCase())) throw usageError(`${address} is listed twice.`);
    seen.add(address.toLowerCase());
  }
  return targets;
}

function expandBraces(text: string): readonly string[] {
  const [, before, inside, after] = /^([^{}]*)\{([^{}]+)\}([^{}]*)$/.exec(text) ?? [];
  if (before === undefined || inside === undefined || after === undefined) return [text];
  const [, first, last] = /^(\d{1,3})\.\.(\d{1,3})$/.exec(inside) ?? [];
  return (first === undefined ? inside.split(',') : numberRange(Number(first), Number(last))).map((part) => `${before}${part}${after}`);
}

/** Keeps an empty argument so that it is rejected, but ignores a trailing comma. The lookbehind keeps a run of spaces linear. */
const splitList = (text: string): readonly string[] =>
  text.includes(',') ? text.split(/(?:(?<! ) +)?, */).filter((part) => part !== '') : [text];

/** Expands `10.0.0.1-3` and `10.0.0.1-10.0.0.3`. */
function expandRange(text: string): readonly string[] {
  const [, before, network, first, other, last, after = ''] =
    /^((?:[^@]*@)?((?:\d{1,3}\.){3}))(\d{1,3})-((?:\d{1,3}\.){3})?(\d{1,3})(:\d+)?$/.exec(text) ?? [];
  if (before === undefined || (other !== undefined && other !== network)) return [text];
  const all = numberRange(Number(first), Number(last));
  return all.length === 0 ? [text] : all.map((part) => `${before}${part}${after}`);
}

const numberRange = (first: number, last: number): readonly string[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => String(first + i));

function parseTarget(text: string): SshTarget {
  const [, user, address = '', port] = /^(?:ssh:\/\/)?(?:([^@]*)@)?(.*?)(?::(\d+))?$/s.exec(text) ?? [];
  // An IPv6 address also ends in a colon and digits. Validate the whole text so that the error mentions IPv6.
  assertValidCliArg(validateAddress, address.includes(':') ? text : address, 'address');
  if (user !== undefined) assertValidCliArg(validateUserName, user, 'user name');
  if (port !== undefined && (Number(port) < 1 || Number(port) > 65535))
    throw usageError(`${quoteForMessage(text)}: the port must be between 1 and 65535.`);
  // Reject a Kafka or metadata quorum port given as the SSH port: sshd would conflict with that service.
  const service = componentSpecs.find(({ tier, section }) => tier === 'storage' && Object.values(section.ports).includes(Number(port)));
  if (service !== undefined)
    throw usageError(
      `${quoteForMessage(text)}: expected the SSH port, but ${port ?? ''} is a ${service.title} port.`,
      `Omit the port: ${address}.`,
    );
  return { address, user: user ?? null, port: port === undefined ? null : Number(port) };
}

export function assertValidCliArg(validate: FieldValidator, text: string, subject: string): void {
  const fault = validate(text);
  if (fault) throw usageError(`Invalid ${subject}: ${quoteForMessage(text)} ${fault.message}.`, fault.hint);
}

const usageError = (problem: string, hint = 'List each host once: fams-ops init 192.168.1.1 fams@192.168.1.2:22 ...'): AppError =>
  new AppError('USAGE', problem, { todo: [hint] });
