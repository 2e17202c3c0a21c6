import type { LinkReader } from '../../features/messaging/link-previews/link-previews.js';
import type { LinkPreview } from '../../model/link-preview.js';
import { AddressRules } from '../outbound-http/address-rules.js';
import { pageFacts } from './page-facts.js';
import { webGet } from './web-get.js';

/** Bytes that are read. Some sites have most of a megabyte of scripts before their tags. */
const mostOfPage = 1_024 * 1_024;
const mostOfPicture = 5 * 1_024 * 1_024;
const isPage = (type: string): boolean => /^(text\/html|application\/xhtml\+xml)\b/i.test(type);
const isPicture = (type: string): boolean => /^image\/(jpeg|png|webp|gif|avif)\b/i.test(type);
const isUntyped = (type: string): boolean => /^(\w+\/octet-stream\b|$)/i.test(type);
const noPicture = new Uint8Array();

export type WebLinkOptions = {
  /** Addresses and networks that are not public but may be called, also without TLS. */
  readonly allowed: readonly string[];
  /** `shrink` makes a small WebP of a picture; undefined if it can't. */
  readonly pictures: { shrink(picture: Buffer, signal: AbortSignal): Promise<Uint8Array | undefined> };
  /** Milliseconds for a page and its picture together. Default: 7,000. */
  readonly patience?: number;
};

/** Makes previews of what is on the web. */
export class WebLinkReader implements LinkReader {
  private readonly rules: AddressRules;

  constructor(private readonly options: WebLinkOptions) {
    this.rules = new AddressRules(options.allowed);
  }

  async read(url: string, stopping: AbortSignal): Promise<LinkPreview | undefined> {
    const late = new AbortController();
    const end = () => late.abort();
    const timer = setTimeout(end, this.options.patience ?? 7_000);
    stopping.addEventListener('abort', end);
    try {
      return await this.fetch(url, late.signal);
    } catch {
      return undefined;
    } finally {
      clearTimeout(timer);
      stopping.removeEventListener('abort', end);
    }
  }

  private async fetch(url: string, signal: AbortSignal): Promise<LinkPreview | undefined> {
    const { rules } = this;
    const mostOf = (type: string) => (isPage(type) ? mostOfPage : isPicture(type) ? mostOfPicture : 0);
    const answer = await webGet(url, { rules, signal, mostOf });
    if (!answer) return undefined;
    if (isPicture(answer.type)) {
      const picture = await this.options.pictures.shrink(answer.bytes, signal);
      return picture && { title: '', description: '', siteName: '', picture };
    }
    const { picture, ...texts } = pageFacts(answer.bytes, answer.type);
    if (texts.title === '') return undefined;
    const shown =
      picture === '' ? undefined : await this.picture(picture, answer.url, signal).catch(() => undefined);
    return { ...texts, picture: shown ?? noPicture };
  }

  private async picture(address: string, page: URL, signal: AbortSignal): Promise<Uint8Array | undefined> {
    // Stores of files often don't know the type. `shrink` goes by the content.
    const mostOf = (type: string) => (isPicture(type) || isUntyped(type) ? mostOfPicture : 0);
    const answer = await webGet(new URL(address, page).href, { rules: this.rules, signal, mostOf });
    return answer && this.options.pictures.shrink(answer.bytes, signal);
  }
}
