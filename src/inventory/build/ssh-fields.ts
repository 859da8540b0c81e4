// Validators for SSH hosts and jump hosts. Unlike cluster addresses, these may be ~/.ssh/config aliases or IPv6 addresses.
import { isIPv6 } from 'node:net';
import { validateAddress, validateUserName, type FieldValidator, INVALID_ADDRESS } from '../schema/fields.js';

/** Approximate JSON Schema pattern for editors; the validator is stricter. */
export const SSH_HOST_PATTERN = '^(\\[[0-9A-Fa-f:.]+(%[A-Za-z0-9._-]+)?\\]|[0-9A-Fa-f:.]+(%[A-Za-z0-9._-]+)?|[A-Za-z0-9][A-Za-z0-9._-]*)$';

/** Accepts an optional zone and optional brackets: `[fe80::1%eth0]`. */
const isIPv6Host = (text: string): boolean => {
  const [, inside] = /^\[(.*)\]$/.exec(text) ?? [];
  const [, ip = '', zone] = /^([^%]*)(?:%(.*))?$/.exec(inside ?? text) ?? [];
  return isIPv6(ip) && (zone === undefined || /^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(zone));
};

/** Accepts an IPv4 or IPv6 address, a host name, or an ssh_config alias, which may contain underscores. */
export const validateSshHost: FieldValidator = (text) => {
  if (isIPv6Host(text)) return undefined;
  if (/^\[.*\]:\d+$|^[^\s:@]+:\d+$/.test(text))
    return { message: 'must not include a port', hint: 'Set the port separately: ssh: { host: HOST, port: PORT }.' };
  if (text.includes('[') || text.includes(']') || /:.*:/.test(text))
    return { message: 'is not a valid IPv6 address', hint: 'Use the form 2001:db8::7 or fe80::1%eth0, with or without brackets.' };
  const fault = validateAddress(text.replaceAll('_', '-'));
  return fault?.message === INVALID_ADDRESS
    ? { ...fault, hint: 'Use a host name, an IPv4 or IPv6 address, or a Host alias from ~/.ssh/config (letters, digits and . _ - only).' }
    : fault;
};

const MAX_JUMPS = 8;

/** Accepts a comma-separated list of `[user@]host[:port]`, in connection order. */
export const validateJumpHosts: FieldValidator = (text) => {
  const parts = text.split(',').map((part) => part.trim());
  if (parts.length <= MAX_JUMPS && parts.every(isJumpHost)) return undefined;
  return {
    message: 'is not a valid jump host',
    hint: 'Use host, user@host, user@host:port or [IPV6]:PORT. Separate multiple jump hosts with commas, in connection order.',
  };
};

function isJumpHost(text: string): boolean {
  const [, user, bracketed, plain = '', port] = /^(?:([^@]*)@)?(?:(\[[^\]]*\])|([^@:[\]]*))(?::(\d{1,5}))?$/.exec(text) ?? [];
  const isValidHost = bracketed === undefined ? !validateSshHost(plain) : isIPv6Host(bracketed);
  const isValidPort = port === undefined || (Number(port) > 0 && Number(port) <= 65_535);
  return isValidHost && isValidPort && (user === undefined || !validateUserName(user));
}
