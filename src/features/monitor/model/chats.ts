// The receivers that take JSON over HTTP: what each is sent, and how it says that it has accepted it.
import { createHmac } from 'node:crypto';
import { isObject, tryParseJson } from '../../../util/json.js';
import { reportedIncidentOf } from './message.js';
import type { Receiver } from './settings.js';
import { isUrgent, type Message } from './state.js';

interface Posting {
  readonly message: Message;
  /** Escaped. `text` is the title with the body. */
  readonly title: string;
  readonly body: string;
  readonly text: string;
  /** The row may change it. */
  readonly url: URL;
  readonly to: string | undefined;
  readonly secret: string | undefined;
  readonly now: number;
}

interface Chat {
  /** Of the escaped text. */
  readonly maxBytes: number;
  readonly escape: (text: string) => string;
  readonly payload: (posting: Posting) => object;
  /** Judges the body of a 2xx response. */
  readonly isAccepted: (response: string) => boolean;
  readonly takesBearerToken?: true;
}

const ZERO_WIDTH_SPACE = '\u200b';

/** Leaves `user@host` in a command as it is. */
const withoutMentions = (text: string): string => text.replaceAll(/(?<![A-Za-z0-9])@/g, `@${ZERO_WIDTH_SPACE}`);

/** These chats read `<a>`, `<at>` and `[text](url)` even in plain text. */
const withoutTags = (text: string): string => withoutMentions(text).replaceAll(/<(?=\S)|\](?=\()/g, `$&${ZERO_WIDTH_SPACE}`);

const inCodeBlock = (text: string): string => `\`\`\`\n${text.replaceAll('`', "'")}\n\`\`\``;

function fieldOf(response: string, name: string): unknown {
  const json = tryParseJson(response);
  return isObject(json) ? json[name] : undefined;
}

const hmac = (key: string, text: string): string => createHmac('sha256', key).update(text).digest('base64');

export const CHATS: Readonly<Record<Exclude<Receiver['type'], 'mail'>, Chat>> = {
  webhook: {
    maxBytes: 100_000,
    escape: String,
    takesBearerToken: true,
    payload: ({ message: { cluster, machine, notices }, title, text }) => ({
      schemaVersion: 1,
      event: notices[0]?.event ?? 'test',
      cluster,
      machine,
      title,
      text,
      incidents: notices.map((notice) => ({ event: notice.event, ...reportedIncidentOf(notice) })),
    }),
    isAccepted: () => true,
  },
  ntfy: {
    maxBytes: 3500,
    escape: String,
    takesBearerToken: true,
    payload: ({ message, title, body, url }) => {
      const [, root = '', topic] = /^(.*\/)([^/]+)\/?$/.exec(url.pathname) ?? [];
      url.pathname = root;
      const isCritical = message.notices.some(({ event, severity }) => event !== 'resolved' && severity === 'critical');
      const priority = isCritical ? 4 : 3;
      return { topic, title, message: body, priority: message.notices.some(isUrgent) ? 5 : priority };
    },
    isAccepted: (response) => fieldOf(response, 'event') === 'message',
  },
  slack: {
    maxBytes: 3500,
    escape: (text) =>
      withoutMentions(text)
        .replaceAll('&', '&amp;')
        .replaceAll('<', '&lt;')
        .replaceAll('>', '&gt;')
        .replaceAll('](', `]${ZERO_WIDTH_SPACE}(`),
    payload: ({ text }) => ({ text, mrkdwn: false, unfurl_links: false, unfurl_media: false }),
    isAccepted: (response) => response.trim() === 'ok',
  },
  discord: {
    maxBytes: 1900,
    escape: String,
    payload: ({ text, url }) => {
      // Without it, Discord answers before it has saved the message.
      url.searchParams.set('wait', 'true');
      return { content: inCodeBlock(text), allowed_mentions: { parse: [] } };
    },
    isAccepted: () => true,
  },
  telegram: {
    maxBytes: 4000,
    escape: withoutMentions,
    payload: ({ text, url, to }) => {
      url.pathname = url.pathname.replace(/(\/sendMessage)?\/?$/i, '/sendMessage');
      return { chat_id: to ?? url.searchParams.get('chat_id'), text, link_preview_options: { is_disabled: true } };
    },
    isAccepted: (response) => fieldOf(response, 'ok') === true,
  },
  dingtalk: {
    maxBytes: 4000,
    escape: withoutMentions,
    payload: ({ text, url, secret, now }) => {
      if (secret !== undefined) {
        url.searchParams.set('timestamp', String(now));
        url.searchParams.set('sign', hmac(secret, `${now}\n${secret}`));
      }
      return { msgtype: 'text', text: { content: text } };
    },
    isAccepted: (response) => fieldOf(response, 'errcode') === 0,
  },
  wecom: {
    maxBytes: 1900,
    escape: withoutTags,
    payload: ({ text }) => ({ msgtype: 'text', text: { content: text } }),
    isAccepted: (response) => fieldOf(response, 'errcode') === 0,
  },
  feishu: {
    maxBytes: 4000,
    escape: withoutTags,
    payload: ({ text, secret, now }) => {
      const timestamp = String(Math.floor(now / 1000));
      return { msg_type: 'text', content: { text }, ...(secret !== undefined && { timestamp, sign: hmac(`${timestamp}\n${secret}`, '') }) };
    },
    isAccepted: (response) => fieldOf(response, 'code') === 0,
  },
};
