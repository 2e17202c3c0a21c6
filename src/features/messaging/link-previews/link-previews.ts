import { LRUCache } from 'lru-cache';
import type { Core } from '../../../chat/chat-host.js';
import { requireUnencrypted } from '../../../chat/context/ids.js';
import type { LinkPreview } from '../../../model/link-preview.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { previewFor } from '../../../chat/membership/access.js';
import { hour } from '../../../platform/time/durations.js';
import { linkPreviewReasons } from './reasons.js';

const longestUrl = 2_048;
/** Bytes of memory for all previews. */
const mostKept = 32 * 1_024 * 1_024;
/** Number of pages that this node fetches at the same time. */
const mostRunning = 16;
/** Pages that are fetched for one person. */
const fetchRate = { burst: 60, perMinute: 30 };

/** Fetches pages from the web. */
export interface LinkReader {
  /** Undefined if the page has no preview, can't be reached, or may not be called. Never throws. */
  read(url: string, signal: AbortSignal): Promise<LinkPreview | undefined>;
}

/**
 * Makes previews of links (PreviewService in preview.proto), and keeps them in memory only. Each conversation has its
 * own, so that the time of an answer does not tell whether somebody else has seen the link.
 */
export class LinkPreviews {
  private readonly kept = new LRUCache<string, { readonly preview: LinkPreview | undefined }>({
    maxSize: mostKept,
    ttl: 6 * hour,
    sizeCalculation: ({ preview }, name) => 2_000 + name.length + (preview?.picture.length ?? 0),
  });
  private readonly running = new Map<string, Promise<LinkPreview | undefined>>();
  private readonly rate: RateLimit;
  private readonly stopping = new AbortController();

  constructor(
    private readonly core: Pick<Core, 'context' | 'accesses'>,
    /** Undefined: there are no previews. */
    private readonly reader: LinkReader | undefined,
  ) {
    this.rate = new RateLimit(fetchRate, core.context.elapsed);
  }

  async get(caller: Caller, conversationId: string, url: string): Promise<LinkPreview | undefined> {
    const { reader } = this;
    requireUnencrypted(conversationId);
    if (!reader) throw new ChatError(linkPreviewReasons.LINK_PREVIEWS_OFF);
    await this.core.accesses.require(caller, conversationId, previewFor(caller));
    if (url.length > longestUrl) return undefined;
    const name = `${conversationId} ${url}`;
    const kept = this.kept.get(name);
    if (kept) return kept.preview;
    const running = this.running.get(name);
    if (running) return running;
    const retryDelay =
      this.running.size >= mostRunning ? 2_000 : Math.ceil(this.rate.delay(caller.accountId));
    if (retryDelay > 0) throw new ChatError('CALLS_TOO_MANY', { retryDelay });
    this.rate.take(caller.accountId);
    const reading = reader.read(url, this.stopping.signal);
    this.running.set(name, reading);
    const preview = await reading.finally(() => this.running.delete(name));
    // A site that does not answer may be back soon.
    this.kept.set(name, { preview }, preview ? {} : { ttl: hour / 6 });
    return preview;
  }

  close(): void {
    this.stopping.abort();
  }
}
