// Schema of the calculator's keys for a real site: the formats of its records, its pages, and the HTTP port of the list.
import { z } from 'zod';
import { RECORD_FORMATS } from '../../model/hot-list-settings.js';
import { INVENTORY_DEFAULTS } from '../build/defaults.js';
import { patternValidator, validatePlainText, type FieldValidator } from './fields.js';
import { portSchema, validatedStringSchema } from './shared.js';

/** Every record is compared with every pattern, and `feed` sends all rules as one line. */
const MAX_ENTRIES = 100;
const MAX_PATTERN_LENGTH = 200;
const MAX_LOG_FORMAT_LENGTH = 8000;

const validatePagePattern: FieldValidator = (text) => {
  if (/^\^|\$$|\/\.[*+]$|\\[.dw]/.test(text))
    return { message: 'looks like a regular expression', hint: 'Only * is special, and stands for any text: /posts/*' };
  if (text.includes('://')) return { message: 'has a scheme and a host', hint: 'Give only the path, such as /posts/*' };
  if (text === '' || text.length > MAX_PATTERN_LENGTH)
    return { message: `must have 1 to ${MAX_PATTERN_LENGTH} characters`, hint: 'Give a path, such as /posts/*' };
  return validatePlainText(text);
};
const validateParameter = patternValidator('^[^\\s&=?#%+*\\\\]{1,64}$', 'is not the name of a query parameter', 'For ?t=7, write t.');
const validateVirtualHost = patternValidator(
  '^[A-Za-z0-9*._-]{1,253}$',
  'is not a host name',
  'Write www.example.com, without a scheme or a port.',
);
const validateExtension = patternValidator('^\\.?[A-Za-z0-9]{1,16}$', 'is not a file extension', 'Write css or png.');

const validateOrigin: FieldValidator = (text) => {
  const url = URL.parse(text);
  const isOrigin = url !== null && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/` && !/[*,]/.test(url.host);
  return isOrigin ? undefined : { message: 'is not an origin', hint: 'Give a scheme and a host without a path: https://www.example.com' };
};

const list = (validate: FieldValidator, item: string, description: string, fallback?: readonly string[]) =>
  z
    .array(validatedStringSchema(validate, item))
    .max(MAX_ENTRIES)
    .meta({ description, ...(fallback !== undefined && { default: fallback }) })
    .optional();

export const hotListFields = {
  formats: z
    .array(z.enum(RECORD_FORMATS))
    .min(1)
    .meta({
      description:
        "Formats of the input records. article: page|clicks|minutes|like. access-log: lines of nginx, Apache or Caddy. json: the site's own events.",
      default: INVENTORY_DEFAULTS.calculator.formats,
    })
    .optional(),
  count: z
    .enum(['clicks', 'visitors'])
    .meta({
      description: 'visitors counts an address with its user agent once for each page and day, in place of its clicks.',
      default: 'clicks',
    })
    .optional(),
  logFormat: z
    .string()
    .max(MAX_LOG_FORMAT_LENGTH)
    .meta({ description: "The access log's log_format of nginx or LogFormat of Apache. The common and combined formats need none." })
    .optional(),
  pages: z
    .strictObject({
      include: list(
        validatePagePattern,
        'A pattern.',
        'Only pages that match one of these patterns count. `*` stands for any text. With publish.site, they are listed even if they are not articles.',
      ),
      exclude: list(validatePagePattern, 'A pattern.', 'Pages that match one of these patterns do not count, and are in no list.'),
      hosts: list(validateVirtualHost, 'A host name.', 'Only requests for these virtual hosts count. `*` stands for any text.'),
      parameters: list(
        validateParameter,
        'A name.',
        "Query parameters that are part of a page's name. All others are dropped. With publish.site, the default keeps those of common blogs and forums.",
      ),
      staticExtensions: list(
        validateExtension,
        'An extension.',
        'Requests for files with these extensions do not count.',
        INVENTORY_DEFAULTS.calculator.staticExtensions,
      ),
      countCrawlers: z.boolean().meta({ description: 'Also count the requests of known crawlers and tools.', default: false }).optional(),
    })
    .meta({ description: 'Which pages count, and how they are named.' })
    .optional(),
  publish: z
    .strictObject({
      port: portSchema.meta({ description: 'Port on which each calculator host serves /hot.json and /hot.js, without authentication.' }),
      origins: list(validateOrigin, 'An origin.', 'Origins whose pages may fetch the list from another origin (CORS).'),
      site: validatedStringSchema(
        validateOrigin,
        "The site's origin. The calculator reads the leading pages there, and publishes only public ones, with their titles.",
      ).optional(),
    })
    .meta({ description: 'Serves the hot list over HTTP. Off by default. For an access log, it needs site or pages.include.' })
    .optional(),
};
