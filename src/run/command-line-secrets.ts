// Pure: patterns for secrets passed as command-line arguments, as they appear in logs, process lists and shell histories.

const BOUNDARY = String.raw`(^|[\s"'\x60(=])`;
/** One shell argument, quoted or not. */
const ARGUMENT = String.raw`(?:"[^"\n]{0,400}"|'[^'\n]{0,400}'|[^\s"'\x60,|;&)]{1,400})`;
/** Separator between an option and its value, including in a JSON array. */
const SEPARATOR = String.raw`(?:[ \t=]{1,8}|["'],[ \t]{0,4}["'])`;
const COMMANDS =
  'sshpass|docker|podman|helm|oc|az|mongo\\w{0,10}|sqlcmd|htpasswd|mysql\\w{0,10}|mariadb\\w{0,10}|keytool|unzip|zip|ldap\\w{0,10}|redis-cli';
/** Excludes port numbers and other options that start with `-p`, such as `-path`. */
const NOT_PASSWORD = String.raw`\d{1,5}(?:[\s"'\x60,)]|$)|(?:ath|ort|id|idfile|rint\w{0,8}|rune|refix|arents|erm|lugin\w{0,8}|rofile\w{0,8}|roject\w{0,8}|arallel\w{0,8}|rotocol|attern|artitions?|roperty|roperties|roducer|ublic|reserve)\b`;

/** Pairs of pattern and replacement. \u0000 is a placeholder for `***`. */
export const SECRET_ARGUMENT_PATTERNS: readonly (readonly [RegExp, string])[] = [
  // mysql -pSECRET, sshpass -pSECRET, 7z -pSECRET
  [new RegExp(`${BOUNDARY}(-p)(?!${NOT_PASSWORD})${ARGUMENT}`, 'gm'), '$1$2\u0000'],
  // sshpass -p SECRET, docker login -p SECRET, unzip -P SECRET, ldapsearch -w SECRET, redis-cli -a SECRET; not docker run -p 80:8080
  [
    new RegExp(
      `(\\b(?:${COMMANDS})\\b[^\\n]{0,300}?[\\s"']-{1,2}(?:p|P|w|a|pass)${SEPARATOR}["']?)(?!\\d[\\d:.]{0,30}(?:[\\s"']|$))${ARGUMENT}`,
      'gm',
    ),
    '$1\u0000',
  ],
  // curl -u USER:SECRET, --user, --proxy-user; not docker run -u 1000:1000
  [
    new RegExp(
      `${BOUNDARY}((?:-[uU]|--(?:proxy-)?user|--userpwd)(?:${SEPARATOR})?["']?)([^\\s:"'\\x60]{1,200}:)(?!\\d{1,10}(?:[\\s"']|$))${ARGUMENT}`,
      'gm',
    ),
    '$1$2$3\u0000',
  ],
  // SSHPASS=SECRET, DB_PASS=SECRET
  [new RegExp(`(\\b[A-Z0-9_]{0,64}PASS["']?[ \\t]{0,8}=[ \\t]{0,8})${ARGUMENT}`, 'g'), '$1\u0000'],
  // echo USER:SECRET | chpasswd
  [/(\becho[ \t]+["']?[^\s:]{1,100}:)[^\n|]{1,200}(\|[ \t]*(?:sudo[ \t]+)?chpasswd)/g, '$1\u0000 $2'],
  [new RegExp(`(\\bIDENTIFIED[ \\t]+BY[ \\t]+)${ARGUMENT}`, 'gi'), '$1\u0000'],
];

/** Whether the argument after this option is treated as a secret, regardless of the command. */
export const isSecretOption = (arg: string): boolean => /^-[pPw]$/.test(arg);
