// A blog for WebServer. The query parameter `v` chooses the visitor's address.
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { manualBlock, type NginxConfig } from './web-server.js';

const ADDRESS = '192.168.1.250:8080';
export const BLOG_ORIGIN = `http://${ADDRESS}`;
export const BLOG_LOG_FORMAT = `log_format blog '$remote_addr|$host|$time_iso8601|$request|'
  '$body_bytes_sent|$status|$http_user_agent';`;
/** Of /t/0, /t/1 and so on. */
export const BLOG_TITLES = [
  'Three servers, one year later',
  'What we learned from a power cut',
  '从访问日志到今日热点',
  'Show us your home lab',
  'Why does <script async> load twice?',
  'Backups & how we test them',
  'org.apache.kafka.common.errors.TimeoutException',
  'A quiet rack for the living room',
  'Reading list for January',
  'How many partitions are enough?',
  'Meetup notes',
  'Forum rules',
  'My first post',
];
const STYLE = `body { font: 16px/1.4 sans-serif; margin: 0 } aside { max-width: 38em; padding: 1em 1.5em; background: #f6f7f9 }
  h2 { margin: 0 } li { margin: 0.4em 0; color: #667 } a { color: #0b57b0; text-decoration: none }`;

export const blogConfig = (log: string): NginxConfig => ({
  http: BLOG_LOG_FORMAT.replace('$remote_addr', '2001:db8::$arg_v'),
  server: `listen ${ADDRESS}; access_log ${log} blog; default_type text/html;
    location = /feed { default_type application/rss+xml; return 200 '<rss><title>Feed</title></rss>'; }
    location = /tag/linux { return 200 '<title>Linux | Blog</title><a href=/t/0>Three servers</a>'; }
    location = /draft { return 200 '<title>Draft</title><meta name=robots content=noindex>'; }
    location = /inbox { if ($cookie_user) { return 200 '<title>Inbox</title>'; } return 302 /login; }
    location = /login { return 200 '<title>Log in</title><input type=password>'; }`,
});

export function writeBlog(dir: string): void {
  mkdirSync(join(dir, 't'));
  writeFileSync(
    join(dir, 'index.html'),
    `<!doctype html><title>Blog</title><style>${STYLE}</style><aside>${manualBlock('<script')}</aside>`,
  );
  for (const [i, title] of BLOG_TITLES.entries()) {
    const input = `<meta charset=gbk><title>${title} | Blog</title><link rel=canonical href=/t/${i}>`;
    const page = execFileSync('iconv', ['-f', 'UTF-8', '-t', 'GBK'], { input });
    for (const name of [`${i}`, `${i}-print`]) writeFileSync(join(dir, 't', name), page);
  }
}
