import { promiseHooks } from 'node:v8';

const slot = Symbol('context');

/**
 * A value that follows `await` and `then`, but no timers or other callbacks. `AsyncLocalStorage` also tracks every timer,
 * tick and socket write, which makes it expensive before Node.js 24. Only one may be enabled at a time.
 */
export class PromiseContext<T> {
  current: T | undefined;

  readonly disable = promiseHooks.createHook({
    init: (promise: Tagged<T>) => {
      if (this.current !== undefined) promise[slot] = this.current;
    },
    before: (promise: Tagged<T>) => {
      this.current = promise[slot];
    },
    after: () => {
      this.current = undefined;
    },
  }) as () => void;

  run<R>(value: T | undefined, work: () => R): R {
    const outer = this.current;
    this.current = value;
    try {
      return work();
    } finally {
      this.current = outer;
    }
  }
}

type Tagged<T> = Promise<unknown> & { [slot]?: T };
