// A page is a person's urgent message in an incident's channel. Nothing marks it, so sending one costs nothing extra.
import type { Core } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import type { Store } from '../../../storage/kv/store.js';

const attempts = 5;

/** Those of an incident's urgent messages that are pages. */
export async function pagesAmong(
  store: Store,
  id: string,
  seqs: readonly number[],
): Promise<ReadonlySet<number>> {
  const alerts = await read(
    store,
    seqs.map((seq) => tables.alert.at(id, seq)),
  );
  // An imported message has no `alert` row. Only then the message is read, which can be in a pack.
  const messages = await read(
    store,
    seqs.map((seq, i) => (alerts[i] ? undefined : tables.message.at(id, seq))),
  );
  const senders = await read(
    store,
    messages.map((row) => row && tables.person.at(id, row.record.sender)),
  );
  return new Set(
    seqs.filter((_, i) => alerts[i]?.record.isPersonal ?? !isBot(senders[i]?.record.username ?? '')),
  );
}

/** Cancels the pages up to a message number that ring, or that will ring again. */
export async function endPages(
  core: Pick<Core, 'context' | 'writers'>,
  id: string,
  lastSeq: number,
): Promise<void> {
  const { store } = core.context;
  const { executor } = core.writers.get(id);
  // Somebody can snooze a page between the read and its end.
  for (let i = 0; i < attempts; i += 1) {
    const [open, waiting] = await read(store, [
      tables.escalation.between([id, 0], [id, lastSeq + 1]),
      tables.reopening.between([id, 0], [id, lastSeq + 1]),
    ]);
    const pages = await pagesAmong(
      store,
      id,
      [...open, ...waiting].map(({ parts: [, seq] }) => seq),
    );
    if (pages.size === 0) return;
    await Promise.all(
      [...pages].map(async (seq) => {
        const time = waiting.find(({ parts }) => parts[1] === seq)?.record.time;
        await executor.escalate(
          seq,
          time === undefined
            ? { type: 'stop', state: 'cancelled' }
            : { type: 'wake', time, outcome: 'cancelled', isTold: false },
        );
      }),
    );
  }
  throw new ChatError('CONTENDED');
}
