import { ChatError } from '../../../chat/errors/chat-error.js';
import { fileReasons } from './reasons.js';

/** Maximum number of uploads and downloads of one account at a time, and of all accounts, on one node. */
const most = { account: 24, all: 400 };
/** Milliseconds after which another attempt makes sense. */
const retryDelay = 2_000;

/** Limits how many files are transferred at the same time. Slow clients can take hours for each. */
export class Transfers {
  private readonly counts = new Map<string, number>();
  private total = 0;

  /** Returns a function to call once at the end. Throws UPLOADS_TOO_MANY. */
  begin(accountId: string): () => void {
    const own = this.counts.get(accountId) ?? 0;
    if (own >= most.account || this.total >= most.all)
      throw new ChatError(fileReasons.UPLOADS_TOO_MANY, { retryDelay });
    this.counts.set(accountId, own + 1);
    this.total += 1;
    return () => {
      this.total -= 1;
      const left = (this.counts.get(accountId) ?? 1) - 1;
      if (left > 0) this.counts.set(accountId, left);
      else this.counts.delete(accountId);
    };
  }

  async run<T>(accountId: string, act: () => Promise<T>): Promise<T> {
    const end = this.begin(accountId);
    try {
      return await act();
    } finally {
      end();
    }
  }
}
