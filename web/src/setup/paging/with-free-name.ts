import { ClientError } from '../../../../src/client/client-error.js';

const maxSuffix = 9;

/** Creates something as `name`, or as `name-2` and so on while `create` fails for this reason. */
export async function withFreeName<T>(
  name: string,
  reason: string,
  create: (name: string) => Promise<T>,
): Promise<T> {
  for (let suffix = 1; ; suffix += 1) {
    try {
      return await create(suffix === 1 ? name : `${name}-${suffix}`);
    } catch (error) {
      if (!(error instanceof ClientError) || error.reason !== reason || suffix === maxSuffix) throw error;
    }
  }
}
