import { describe, expect, it } from 'vitest';
import { afterSignIn } from './after-sign-in.js';

/** Lets the promises that are ready settle. */
const turn = async () => new Promise((resolve) => setTimeout(resolve));

function visit() {
  const listeners = new Set<() => void>();
  const seen = { isDue: false, listeners, timeOut: (): void => undefined };
  const state = { isOpen: false, loaded: false };
  const subscribe = (listener: () => void) => (
    listeners.add(listener),
    () => void listeners.delete(listener)
  );
  const model = { subscribe, getSnapshot: () => state };
  const getSnapshot = () => (state.isOpen ? { kind: 'open', open: { model } } : { kind: 'welcome' });
  const wait = async () => new Promise<void>((resolve) => (seen.timeOut = resolve));
  void afterSignIn({ subscribe, getSnapshot }, { wait }).then(() => (seen.isDue = true));
  const become = async (change: Partial<typeof state>) => {
    Object.assign(state, change);
    for (const listener of listeners) listener();
    await turn();
  };
  return { seen, become };
}

describe("the page's other files", () => {
  it('wait until the visitor has signed in and has the list of conversations', async () => {
    const { seen, become } = visit();
    await become({});
    expect(seen.isDue).toBe(false);
    await become({ isOpen: true });
    expect(seen.isDue).toBe(false);
    await become({ loaded: true });
    expect(seen.isDue).toBe(true);
    expect(seen.listeners.size).toBe(0);
  });

  it.each([false, true])('do not wait for ever (signed in: %s)', async (isOpen) => {
    const { seen, become } = visit();
    await become({ isOpen });
    seen.timeOut();
    await turn();
    expect([seen.isDue, seen.listeners.size]).toEqual([true, 0]);
  });
});
