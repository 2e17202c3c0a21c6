import { ClientError } from '../../../../src/client/client-error.js';
import { showToast } from './toast.js';

/** Runs an action and shows its result. */
export async function attempt(action: Promise<unknown>, done?: string): Promise<void> {
  try {
    await action;
    if (done !== undefined) showToast({ text: done });
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    showToast({ text: error.message });
  }
}
