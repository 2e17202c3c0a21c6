import { Overtaken, type Change } from '../commits/groups/group-change.js';
import type { Attempt } from './conversation-executor.js';
import type { GroupWriter } from './conversation-writer.js';

const attempts = 20;

/**
 * Changes a group through this node, in one commit with other waiting operations. What people do often in a busy group
 * belongs in group-requests.ts instead, so that it can be forwarded.
 */
export async function changeGroup<T>(writer: GroupWriter, change: Change<T>, attempt?: Attempt): Promise<T> {
  for (let i = 1; ; i += 1) {
    try {
      return await tryToChange(writer, change, attempt);
    } catch (error) {
      if (!(error instanceof Overtaken) || i === attempts) throw error;
    }
  }
}

async function tryToChange<T>(
  writer: GroupWriter,
  change: Change<T>,
  attempt: Attempt | undefined,
): Promise<T> {
  const { names, weight = 6, frees = false, threads, prepare, apply } = change;
  return writer.executor.change<T>(
    (resolve, reject) => ({
      type: 'change',
      names,
      weight,
      frees,
      threads,
      prepare,
      apply(draft, unsure) {
        const outcome = apply(draft, unsure || attempt?.unsure === true);
        draft.onDone(() => {
          resolve(outcome);
        });
      },
      reject,
    }),
    attempt?.fence,
  );
}
