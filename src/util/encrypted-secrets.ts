// Recognises what a checkout has in place of a secret that was not decrypted or fetched. No pattern matches a random password.

const FORMS: readonly (readonly [description: string, pattern: RegExp])[] = [
  ['is still encrypted with ansible-vault', /\$ANSIBLE_VAULT;\d+\.\d+;/],
  ['is still encrypted with SOPS', /ENC\[AES256_GCM,data:/],
  ['is still encrypted with eyaml', /ENC\[(?:PKCS7|GPG),/],
  ['is still encrypted with age', /^age-encryption\.org\/v1\n|-----BEGIN AGE ENCRYPTED FILE-----/],
  ['is still encrypted with PGP', /-----BEGIN PGP MESSAGE-----/],
  ['is still encrypted with git-crypt', /^\0GITCRYPT/],
  ['is still encrypted with OpenSSL', /^Salted__|^U2FsdGVkX1[\w+/=\s]{22}|-----BEGIN CMS-----/],
  ['is still encrypted with Vault', /^vault:v\d+:[\w+/=]{32}/],
  ['is still encrypted with dotenvx', /^encrypted:[\w+/=]{32}/],
  ['is a SealedSecret', /^ *"?kind"?: *"?SealedSecret\b/m],
  ['is a Git LFS pointer', /^version https:\/\/git-lfs\.github\.com\/spec\//],
  ['is a git-annex pointer', /^\/annex\/objects\//],
  ['is a 1Password reference', /^op:\/\/[^/\n]+\/[^/\n]+\/./],
  ['has an unresolved merge conflict', /^<{7} [^]*^={7}\r?$[^]*^>{7} /m],
];

/** @returns a predicate for a sentence about the file or variable; null for anything that may be a password */
export const describeEncryptedSecret = (content: string): string | null => FORMS.find(([, pattern]) => pattern.test(content))?.[0] ?? null;
