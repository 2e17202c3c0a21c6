import { syncBuiltinESMExports } from 'node:module';
import { afterAll, beforeAll } from 'vitest';

/**
 * Replaces a function of a built-in module for the tests of one file. `vi.mock` would make the test runner translate all
 * sources that the file imports.
 */
export function replaceBuiltin<T extends object, K extends keyof T>(
  builtin: T,
  name: K,
  replacement: (real: T[K]) => unknown,
): void {
  const real = builtin[name];
  const set = (value: unknown) => {
    Reflect.set(builtin, name, value);
    syncBuiltinESMExports();
  };
  beforeAll(() => set(replacement(real)));
  afterAll(() => set(real));
}
