import { use, type ComponentType } from 'react';
import { systemClock, type Clock } from '../../../../src/client/async/clock.js';

/** A part of the page could not be loaded, for example because its node is down. */
export class ChunkLoadError extends Error {
  override name = 'ChunkLoadError';

  constructor(
    /** Call this before rendering the part again. */
    readonly retry: () => void,
    cause: unknown,
  ) {
    super('a part of the page could not be fetched', { cause });
  }
}

/** Milliseconds between attempts to load a part that is not needed yet. */
const pause = 10_000;

/**
 * A component that is loaded when it is first needed, or earlier. Unlike React's `lazy`, it can be tried
 * again after a failure.
 */
export class LazyComponent<P extends object> {
  private loading: Promise<ComponentType<P>> | undefined;
  private loaded: ComponentType<P> | undefined;

  constructor(private readonly fetch: () => Promise<ComponentType<P>>) {}

  /**
   * Suspends until the component is loaded. Throws ChunkLoadError, and the same error again until its `retry` is
   * called.
   */
  readonly Component: ComponentType<P> = (props) => {
    const Loaded = this.loaded ?? use(this.load());
    return <Loaded {...props} />;
  };

  load(): Promise<ComponentType<P>> {
    this.loading ??= this.begin();
    return this.loading;
  }

  /** Tries until the component is loaded. */
  async prefetch(clock: Pick<Clock, 'wait'>): Promise<void> {
    for (;;) {
      try {
        await this.load();
        return;
      } catch (error) {
        await clock.wait(pause);
        if (error instanceof ChunkLoadError) error.retry();
      }
    }
  }

  private begin(): Promise<ComponentType<P>> {
    const loading: Promise<ComponentType<P>> = this.fetch().then(
      (component) => (this.loaded = component),
      (cause: unknown) => {
        throw new ChunkLoadError(() => {
          if (this.loading === loading) this.loading = undefined;
        }, cause);
      },
    );
    return loading;
  }
}

let beginPrefetching: () => void;
const prefetching = new Promise<void>((resolve) => (beginPrefetching = resolve));

/** Declares a component that the first page does not need. Render it inside a `LazyBoundary`. */
export function lazy<P extends object>(fetch: () => Promise<ComponentType<P>>): ComponentType<P> {
  const component = new LazyComponent(fetch);
  void prefetching.then(async () => component.prefetch(systemClock));
  return component.Component;
}

/** Milliseconds that the first messages have for themselves. */
const headStart = 1_000;

/** Once the browser is idle, fetches all that `lazy` has declared or declares later, so that it is there if the page's node fails. */
export function prefetch(): void {
  setTimeout(() => {
    if (typeof requestIdleCallback === 'function') requestIdleCallback(beginPrefetching, { timeout: 1_000 });
    else beginPrefetching();
  }, headStart);
}
