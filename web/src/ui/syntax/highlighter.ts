import type { Language } from './languages.js';
import type { Token } from './tokenizer.js';

export type HighlightRequest = { readonly code: string; readonly language: Language };
export type HighlightResponse =
  | { readonly kind: 'started' | 'failed' }
  | { readonly kind: 'done'; readonly tokens: readonly Token[] };

/** Milliseconds to load a grammar, and to apply it. */
const timeouts = { load: 30_000, run: 5_000 };
/** UTF-16 units at the beginning of a text that get colours. */
const maxLength = 100_000;
const maxCached = 200;

/** Finds tokens in a worker, one text at a time: grammars are regular expressions, which some texts keep busy for minutes. */
export class Highlighter {
  private worker: Worker | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private readonly cache = new Map<string, readonly Token[]>();

  constructor(private readonly startWorker: () => Worker) {}

  /** Resolves to no tokens if the grammar cannot be loaded or takes too long. */
  async highlight(text: string, language: Language, signal: AbortSignal): Promise<readonly Token[]> {
    const code = text.slice(0, maxLength);
    const key = `${language} ${code}`;
    const result = this.queue.then(async () => {
      if (signal.aborted) return [];
      const tokens = this.cache.get(key) ?? (await this.run({ code, language }).catch(() => undefined));
      if (this.cache.size >= maxCached) this.cache.clear();
      if (tokens) this.cache.set(key, tokens);
      return tokens ?? [];
    });
    this.queue = result;
    return this.cache.get(key) ?? result;
  }

  /** Resolves to undefined if another attempt may succeed. */
  private async run(request: HighlightRequest): Promise<readonly Token[] | undefined> {
    const worker = (this.worker ??= this.startWorker());
    return new Promise((resolve) => {
      // Also after a failed import, which a worker would never try again.
      const stop = (tokens?: readonly Token[]) => {
        clearTimeout(timer);
        worker.terminate();
        this.worker = undefined;
        resolve(tokens);
      };
      let timer = setTimeout(() => stop(), timeouts.load);
      worker.onerror = () => stop();
      worker.onmessage = ({ data }: MessageEvent<HighlightResponse>) => {
        clearTimeout(timer);
        if (data.kind === 'done') resolve(data.tokens);
        else if (data.kind === 'started') timer = setTimeout(() => stop([]), timeouts.run);
        else stop();
      };
      worker.postMessage(request);
    });
  }
}
