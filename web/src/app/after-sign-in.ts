import type { Clock } from '../../../src/client/async/clock.js';

/** Milliseconds after which a visitor who has no conversations on screen gets the rest of the page anyway. */
const patience = 10_000;

type Source<State> = {
  subscribe(listener: () => void): () => void;
  getSnapshot(): State;
};

type Model = Source<{ readonly loaded: boolean }>;
type App = Source<{ readonly kind: string; readonly open?: { readonly model: Model } }>;

/**
 * Resolves when it is time to fetch the web app's other files. Fetching them sooner would slow down signing in and
 * loading the list of conversations.
 */
export async function afterSignIn(app: App, clock: Pick<Clock, 'wait'>): Promise<void> {
  const timeout = clock.wait(patience);
  const model = await first(app, ({ open }) => open?.model, timeout);
  if (model) await first(model, ({ loaded }) => loaded || undefined, timeout);
}

/** The first value that `pick` finds in a state. Undefined after the timeout. */
async function first<State, T>(
  source: Source<State>,
  pick: (state: State) => T | undefined,
  timeout: Promise<void>,
): Promise<T | undefined> {
  let unsubscribe: (() => void) | undefined;
  const found = new Promise<T>((resolve) => {
    const check = () => {
      const value = pick(source.getSnapshot());
      if (value !== undefined) resolve(value);
    };
    unsubscribe = source.subscribe(check);
    check();
  });
  const value = await Promise.race([found, timeout.then(() => undefined)]);
  unsubscribe?.();
  return value;
}
