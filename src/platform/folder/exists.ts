import { stat } from 'node:fs/promises';

/** False also if the path cannot be examined. */
export async function exists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}
