// Parses the dotenv file that `envFile` names. No message quotes the file, because any part of it may be a secret.
import { parseEnv } from 'node:util';
import { AppError } from '../errors/app-error.js';
import { describeEncryptedSecret } from '../util/encrypted-secrets.js';

const BLANK_LINE = /[ \t]*(?:#.*)?(?:\n|$)/y;
const ASSIGNMENT = /[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*=[ \t]*("[^"]*"|'[^']*'|`[^`]*`|[^#\n]*)(.*)(?:\n|$)/y;
const QUOTE_IT = "Put the whole value in single quotes, or in backticks if it contains one: NAME='VALUE'.";
const DECRYPT_IT = 'Decrypt the file. Or keep it under another name, and pass its values in the environment, as "sops exec-env" does.';

/**
 * Node's parser gets one assignment at a time. Given the whole file, it silently skips a line without "=", and cuts a value short at a
 * "#" or a quote.
 * @throws AppError INVENTORY_INVALID
 */
export function parseEnvFile(content: string, file: string): Readonly<Record<string, string>> {
  const text = content.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
  const variables = new Map<string, string>();
  let at = 0;
  const take = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at;
    return pattern.exec(text);
  };
  const invalid = (problem: string, todo: string): AppError =>
    new AppError('INVENTORY_INVALID', `The envFile ${problem}. Nothing was changed.`, {
      where: { file, line: text.slice(0, at).split('\n').length },
      todo: [todo],
    });
  while (at < text.length) {
    const [statement, name, written = '', rest = ''] = take(BLANK_LINE) ?? take(ASSIGNMENT) ?? [];
    if (statement === undefined) throw invalid('has a line that is no assignment', 'Write NAME=VALUE, or start a comment with #.');
    if (name !== undefined) {
      const isQuoted = /^(["'`]).*\1$/s.test(written);
      if (!isQuoted && /^["'`\u2018\u201c]/.test(written)) throw invalid(`has an unclosed or typographic quote in ${name}`, QUOTE_IT);
      // In a shell, a "#" without a space before it is part of the value.
      const isCut = isQuoted ? !/^(?:[ \t]+#.*|[ \t]*)$/.test(rest) : rest !== '' && !/^[^#]*[ \t]#/.test(statement);
      if (isCut) throw invalid(`has ${isQuoted ? 'text after the closing quote' : 'an unquoted "#"'} in ${name}`, QUOTE_IT);
      const value = parseEnv(`VALUE=${written.trim()}\n`)['VALUE'] ?? '';
      // The file would win over the decrypted variables, and applications would get the ciphertext as their secrets.
      const form = describeEncryptedSecret(value);
      if (form !== null) throw invalid(`has a value for ${name} that ${form}`, DECRYPT_IT);
      variables.set(name, value);
    }
    at += statement.length;
  }
  return Object.fromEntries(variables);
}
