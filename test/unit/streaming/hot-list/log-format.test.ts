// Compiles formats as people paste them. LogFormatTest.java reads each line with the templates that this file records.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compileLogFormat } from '../../../../src/model/log-format/compile.js';
import { Random } from '../../../world/random.js';

const MANUAL = readFileSync(new URL('../../../../docs/reference/log-formats.md', import.meta.url), 'utf8');
const inManual = (server: string): string => new RegExp(`^${server}.*?\`\`\`text\n(.*?)\n`, 'ms').exec(MANUAL)?.[1] ?? '';

const IP = '203.0.113.9';
const TIME = '17/Apr/2015:20:00:00 +0800';
const GET = 'GET /a?t=7 HTTP/1.1';
const COMBINED = `${IP} - - [${TIME}] "${GET}" 200 512 "-" "AGENT"`;
const APACHE = String.raw`%h %l %u %t \"%r\" %>s %O \"%{Referer}i\" \"%{User-Agent}i\"`;

/** A format and its lines. Each is a view of /a?t=7 from IP at noon UTC, in the zone +08:00. */
const CASES: readonly (readonly [string, ...(readonly string[])])[] = [
  [
    `# it's the default\r\nlog_format  main  '$remote_addr - $remote_user [$time_local] "$request" ' # first\r\n  '$status $body_bytes_sent "$http_referer" '\r\n  '"$http_user_agent" "$http_x_forwarded_for"';\r\naccess_log a.log main;`,
    `${COMBINED} "-"`,
    `${COMBINED.replace(IP, '192.0.2.1')} "${IP}, 192.0.2.2"\r`,
    COMBINED.slice(0, -1),
    JSON.stringify({ log: `${COMBINED} "-"\n` }),
  ],
  [
    `LogFormat "${APACHE}" combined\nCustomLog \${APACHE_LOG_DIR}/a.log combined`,
    COMBINED,
    `<190>Apr  7 20:00:00 web httpd[7]: ${COMBINED}`,
  ],
  [`"%v:%p ${APACHE}" vhost`, `example.com:443 ${COMBINED}`, `<190>1 2015-04-17T12:00:09Z web httpd - - - example.com:80 ${COMBINED}`],
  [APACHE, COMBINED.replace('"-"', String.raw`"x\" \"y"`)],
  [
    'CustomLog a.log "%{X-Forwarded-For}i [%{%F %T}t.%{msec_frac}t %{%z}t] \\\n%m %U%q %b %>s %{User-agent}i %D"',
    `${IP}, 192.0.2.2 [2015-04-17 20:00:00.000 +0800] GET /a?t=7 404 200 AGENT 12`,
  ],
  [
    String.raw`LogFormat "{ \"time\":\"%t\", \"ip\":\"%a\", \"request\":\"%U\", \"query\":\"%q\", \"status\":%>s, \"size\":%b, \"ua\":\"%{User-agent}i\" }" json`,
    ...['5', '-'].map(
      (size) => `{ "time":"[${TIME}]", "ip":"${IP}", "request":"/a", "query":"?t=7", "status":200, "size":${size}, "ua":"AGENT" }`,
    ),
  ],
  [
    `log_format json escape=json '{"ts":$msec,' '"c":{"ip":"$remote_addr","ua":["$http_user_agent"]},"page":"$scheme://$host$uri$is_args$args","s":$status}';`,
    `{"ts":1429272000.000,"c":{"ip":"${IP}","ua":["AGENT"]},"page":"https://example.com/a?t=7","s":200}`,
  ],
  [
    String.raw`log_format ltsv "time:$time_iso8601\thost:$remote_addr" "\treq:$request\tua:$http_user_agent\tstatus:$status";`,
    `time:2015-04-17T20:00:00+08:00\thost:${IP}\treq:${GET}\tua:AGENT\tstatus:200`,
  ],
  ['$time_local $upstream_addr ${remote_addr} $request $status $http_user_agent', `${TIME} a:80, b:80 : c:80 ${IP} ${GET} 200 AGENT`],
  [`'$remote_addr,$time_local,$http_user_agent,' '$request,$status';`, `${IP},${TIME},AGENT,${GET},200`],
  [
    `log_format args '$remote_addr|$time_iso8601|$uri$is_args$args|$status|$http_user_agent';`,
    `${IP}|2015-04-17T20:00:00+08:00|/a?t=7|200|AGENT`,
  ],
  [
    String.raw`LogFormat "%{%Y-%m-%d}tT%{%T}t.%{msec_frac}tZ %a \"%r\" %>s \"%{User-agent}i\"" split`,
    `2015-04-17T12:00:00.000Z ${IP} "${GET}" 200 "AGENT"`,
  ],
  [
    inManual('HAProxy'),
    `2015-04-17T20:00:00.1+08:00 lb haproxy[9]: ${IP}:40112 [17/Apr/2015:20:00:00.655] web~ blog/one 0/0/1/9/10 200 512 - - ---- 1/1/0/0/0 0/0 {example.com|AGENT} "GET https://example.com/a?t=7 HTTP/2.0"`,
  ],
  [
    inManual('Traefik'),
    `{"ClientHost":"${IP}","DownstreamStatus":200,"Duration":5,"RequestMethod":"GET","RequestPath":"/a?t=7","StartUTC":"2015-04-17T12:00:00.000000001Z","request_User-Agent":"AGENT"}`,
  ],
  [
    inManual('Nginx Proxy'),
    `[${TIME}] - 502, 200 200 - GET https example.com "/a?t=7" [Client ${IP}] [Length 5] [Gzip -] [Sent-to blog] "AGENT" "-"`,
  ],
  [inManual('IIS'), `2015-04-17 12:00:00 192.0.2.1 GET /a t=7 443 - ${IP} AGENT - 200 0 0 15`],
  [
    inManual('An Application'),
    `h2 2015-04-17T12:00:00.000123Z app/a/1 ${IP}:2817 192.0.2.1:80 0.000 0.001 0.000 200 200 34 366 "GET https://example.com:443/a?t=7 HTTP/2.0" "AGENT" - - "Root=1"`,
  ],
  [inManual('CloudFront'), `2015-04-17\t12:00:00\tFRA1\t392\t${IP}\tGET\td.example.net\t/a\t200\t-\tAGENT\tt=7\t-\tHit`],
];

it('compiles the formats of nginx, Apache and the manual', async () => {
  const rows = CASES.map(([format, ...lines]) => JSON.stringify({ lines, rules: compileLogFormat(format) }));
  await expect(`${rows.join('\n')}\n`).toMatchFileSnapshot('../../../../jobs/common/src/test/resources/log-formats.txt');
});

it('knows when nginx appends a dash for empty $args to the path', () => {
  const hasDash = (format: string): boolean => compileLogFormat(`log_format a ${format};`).pathEndsWithArgs === true;
  expect(["'$uri$is_args$args $status'", "'${uri}${is_args}${query_string}'"].map(hasDash)).toEqual([true, true]);
  expect(["escape=json '$uri$is_args$args'", "'$uri?$args'", "'$uri$is_args$args_safe'"].map(hasDash)).toEqual([false, false, false]);
});

it('compiles any damaged format to literals that alternate with fields', () => {
  const random = new Random(1);
  for (let i = 0; i < 3000; i++) {
    const format = CASES[i % CASES.length]?.[0] ?? '';
    const at = random.between(0, format.length);
    const text =
      format.slice(0, at) + random.pick(['"', "'", '\\', '$', '%', '{', '}', ';', '#', '']) + format.slice(at + random.between(0, 9));
    const { line, keys } = compileLogFormat(text);
    for (const template of [line, ...Object.values(keys)])
      expect([text, template.length % 2, template.every((part, k) => k % 2 === 0 || /^[a-z]+$/.test(part))]).toEqual([text, 1, true]);
  }
});
