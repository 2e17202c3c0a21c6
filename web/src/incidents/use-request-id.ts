import { useState } from 'react';
import { systemRandom } from '../../../src/client/async/random.js';

/**
 * Returns the `clientRequestId` for an action with these values. A retry gets the same ID, so that it takes effect once.
 * Corrected values get another, because the server would ignore them under the old one.
 */
export function useRequestId(): (...values: readonly unknown[]) => string {
  const [ids] = useState(() => new Map<string, string>());
  return (...values) => {
    const key = JSON.stringify(values);
    const id = ids.get(key) ?? systemRandom.id();
    ids.set(key, id);
    return id;
  };
}
