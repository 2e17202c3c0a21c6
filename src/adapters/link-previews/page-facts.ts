import { readTags } from './read-tags.js';

const marks = [
  ['\xef\xbb\xbf', 'utf-8'],
  ['\xff\xfe', 'utf-16le'],
  ['\xfe\xff', 'utf-16be'],
] as const;
const charset = /charset\s{0,9}=["'\s]{0,9}([\w-]{1,40})/i;

/** What a page says of itself. `picture`: an address, which may be relative; '': none. */
export type PageFacts = {
  readonly title: string;
  readonly description: string;
  readonly siteName: string;
  readonly picture: string;
};

/** Reads Open Graph (ogp.me), Twitter's cards and plain HTML, in this order. `contentType`: the header of the answer. */
export function pageFacts(bytes: Buffer, contentType: string): PageFacts {
  const found = new Map<string, string>();
  let title = '';
  let inTitle = false;
  // Drawings have titles too.
  let drawings = 0;
  readTags(pageText(bytes, contentType), {
    open({ name, attributes }) {
      if (name === 'svg') drawings += 1;
      inTitle = name === 'title' && title === '' && drawings === 0;
      const key = (attributes.get('property') ?? attributes.get('name'))?.toLowerCase();
      const content = attributes.get('content') ?? '';
      if (name === 'meta' && key && content.trim() !== '' && !found.has(key)) found.set(key, content);
      // Sites that stream their pages put these tags into the body.
      return name !== 'body' || !found.has('og:title');
    },
    close(name) {
      if (name === 'svg' && drawings > 0) drawings -= 1;
      inTitle = false;
    },
    text(text) {
      if (inTitle) title += text;
    },
    isInDrawing: () => drawings > 0,
  });
  const first = (...keys: string[]) => keys.map((key) => found.get(key)).find((text) => text !== undefined);
  return {
    title: oneLine(first('og:title', 'twitter:title') ?? title, 200),
    description: oneLine(first('og:description', 'twitter:description', 'description') ?? '', 300),
    siteName: oneLine(first('og:site_name') ?? '', 100),
    picture: first('og:image:secure_url', 'og:image', 'og:image:url', 'twitter:image')?.trim() ?? '',
  };
}

/**
 * Without control characters, and without those that change the direction of the text around it. Empty if the text is not
 * valid in the page's encoding.
 */
function oneLine(text: string, most: number): string {
  if (text.includes('\ufffd')) return '';
  const plain = text
    .slice(0, 10 * most)
    .toWellFormed()
    .replace(/[\u202a-\u202e\u2066-\u2069]/g, '')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  const characters = Array.from(plain);
  return characters.length > most
    ? `${characters
        .slice(0, most - 1)
        .join('')
        .trimEnd()}…`
    : plain;
}

/** Decodes a page as its byte order mark, the header `content-type` or a tag of its head says, or else as UTF-8. */
function pageText(bytes: Buffer, contentType: string): string {
  const raw = bytes.toString('latin1');
  const marked = marks.find(([mark]) => raw.startsWith(mark))?.[1];
  const encoding = marked ?? known(charset.exec(contentType)?.[1]) ?? declared(raw);
  // The page may be cut off within a character. Without `stream`, some versions of Node.js also read windows-1252 as
  // ISO 8859-1, and lose its quotation marks.
  return new TextDecoder(encoding).decode(bytes, { stream: true });
}

function declared(raw: string): string | undefined {
  let encoding: string | undefined;
  readTags(raw, {
    open({ name, attributes }) {
      const content = attributes.has('http-equiv') ? (attributes.get('content') ?? '') : '';
      if (name === 'meta') encoding = known(attributes.get('charset') ?? charset.exec(content)?.[1]);
      return encoding === undefined && name !== 'body';
    },
  });
  // The tag could not have been read if that were true.
  return encoding?.startsWith('utf-16') ? 'utf-8' : encoding;
}

function known(label: string | undefined): string | undefined {
  try {
    return label === undefined ? undefined : new TextDecoder(label).encoding;
  } catch {
    return undefined;
  }
}
