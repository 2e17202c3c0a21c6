import { ClientError } from '../../../../src/client/client-error.js';
import type { Clock } from '../../../../src/client/async/clock.js';
import type { LinkPreview, PreviewClient } from '../../../../src/client/rpc/preview-client.js';

export type PreviewRequest = Parameters<PreviewClient['get']>[0];
/** Null: the link has no preview. */
export type PreviewResponse = LinkPreview | null;

type Wish = { readonly request: PreviewRequest; readonly onAnswer: (answer: PreviewResponse) => void };

/** Number of calls at a time. Over HTTP/1.1, the page has six connections for everything. */
const mostRunning = 3;
/** Number of answers that are kept. One with a picture has some 20 KiB. */
export const maxCached = 300;
/** Milliseconds without calls after one that no server has answered. */
const pause = 10_000;

/** Asks the servers for previews of links, a few at a time, and keeps the latest answers in memory. */
export class LinkPreviews {
  /** By `keyOf`, the one that was used last at the end. */
  private readonly kept = new Map<string, PreviewResponse>();
  private readonly wishes = new Set<Wish>();
  private readonly running = new Set<string>();
  /** Whether the service makes previews. One call without a link finds that out, so that no slow site holds up the others. */
  private isOffered: boolean | undefined;

  constructor(
    private readonly calls: Pick<PreviewClient, 'get'>,
    private readonly clock: Pick<Clock, 'wait'>,
  ) {}

  /** Undefined if a server has to be asked. */
  known(request: PreviewRequest): PreviewResponse | undefined {
    if (this.isOffered === false) return null;
    const key = keyOf(request);
    const answer = this.kept.get(key);
    if (answer !== undefined) this.keep(key, answer);
    return answer;
  }

  /** Calls `onAnswer` once, unless the returned function is called before. */
  want(request: PreviewRequest, onAnswer: Wish['onAnswer']): () => void {
    const wish = { request, onAnswer };
    this.wishes.add(wish);
    this.goOn();
    return () => void this.wishes.delete(wish);
  }

  private goOn(): void {
    // The latest wishes are the nearest to the end of a conversation, or to where the reader has scrolled.
    for (const wish of [...this.wishes].toReversed()) {
      const answer = this.known(wish.request);
      const hasRoom = this.running.size < (this.isOffered ? mostRunning : 1);
      const request = this.isOffered ? wish.request : { ...wish.request, url: '' };
      if (answer !== undefined) {
        this.wishes.delete(wish);
        wish.onAnswer(answer);
      } else if (hasRoom && !this.running.has(keyOf(request))) void this.ask(request);
    }
  }

  private async ask(request: PreviewRequest): Promise<void> {
    const key = keyOf(request);
    this.running.add(key);
    try {
      this.keep(key, (await this.calls.get(request, { patience: 0 })) ?? null);
    } catch (error) {
      const refusal = error instanceof ClientError ? error : undefined;
      if (refusal?.reason === 'LINK_PREVIEWS_OFF') this.isOffered = false;
      else if (refusal?.worthRepeating || refusal?.retryDelay)
        await this.clock.wait(refusal.retryDelay ?? pause);
      else this.keep(key, null);
    }
    if (this.kept.has(key)) this.isOffered ??= true;
    this.running.delete(key);
    this.goOn();
  }

  private keep(key: string, answer: PreviewResponse): void {
    this.kept.delete(key);
    this.kept.set(key, answer);
    const [oldest = ''] = this.kept.keys();
    if (this.kept.size > maxCached) this.kept.delete(oldest);
  }
}

function keyOf({ conversationId, url }: PreviewRequest): string {
  return `${conversationId} ${url}`;
}
