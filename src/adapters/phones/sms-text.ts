import type { OutgoingPage } from '../../features/paging/contact-methods/paging-providers.js';
import { shorten } from './provider.js';

/** Each segment is billed. */
const maxSegments = 3;
/** Per segment of a long SMS: septets in GSM-7, or UTF-16 code units if a single character is outside GSM-7. */
const segment = { gsm: 153, ucs2: 67 };
/** The link is left out if it would leave fewer characters of the text. */
const minText = 80;
/** 3GPP TS 23.038. The characters of `extended` take two septets. */
const gsm = /^[\n -_a-~£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€]*$/;
const extended = /[\^{}\\[~\]|€]/g;

/** The text, the link and the prompt, in at most three segments. Only the text is shortened. */
export function smsText({ text, link, prompt }: Pick<OutgoingPage, 'text' | 'link' | 'prompt'>): string {
  const compose = (length: number, url?: string): string =>
    [shorten(plain(text), length), url, prompt && plain(prompt)].filter(Boolean).join('\n');
  const url = fits(compose(minText, link)) ? link : undefined;
  let length = Math.min(plain(text).length, maxSegments * segment.gsm);
  while (length > minText && !fits(compose(length, url))) length -= 1;
  return compose(length, url);
}

function fits(body: string): boolean {
  return gsm.test(body)
    ? body.replace(extended, '..').length <= maxSegments * segment.gsm
    : body.length <= maxSegments * segment.ucs2;
}

/** One typographic quote would more than halve the room. */
function plain(text: string): string {
  return text
    .replace(/[“”„]/g, '"')
    .replace(/[‘’‚`]/g, "'")
    .replace(/[–—]/g, '-')
    .replace(/[\u00A0\u202F]/g, ' ')
    .replaceAll('…', '...');
}
