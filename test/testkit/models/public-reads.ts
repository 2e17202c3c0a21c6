import { setImmediate } from 'node:timers/promises';
import type { Page, PageRequest } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { operator } from '../domain/admin.js';
import { bytesOf } from '../domain/files.js';
import { allPages } from '../domain/test-chat.js';
import { ThreadCalls } from '../domain/thread-calls.js';
import type { Person, Room } from './random-history.js';

const kinds = ['direct', 'group'] as const;

/** The response to a request, or the reason for its refusal. Failures are thrown. */
export async function outcomeOf<T>(request: Promise<T>): Promise<{ response?: T; refusal?: string }> {
  try {
    return { response: await request };
  } catch (error) {
    if (!(error instanceof ChatError) || error.code === 'UNAVAILABLE') throw error;
    return { refusal: error.reason };
  }
}

/** The outcome of every read of messages that a person can make, by a name for the read. */
export async function publicReads(
  chat: Chat,
  caller: Person,
  rooms: readonly Room[],
): Promise<Map<string, unknown>> {
  const reads = new Reads(chat, caller);
  await reads.lists();
  for (const room of rooms) await reads.conversation(room);
  return reads.outcomes;
}

class Reads {
  readonly outcomes = new Map<string, unknown>();

  constructor(
    private readonly chat: Chat,
    private readonly caller: Person,
  ) {}

  async lists(): Promise<void> {
    const { chat, caller } = this;
    await this.pages('conversations', (page) => chat.conversations.list(caller, { ...page, kinds }));
    await this.pages('saved', (page) => chat.saved.list(caller, page));
    for (const flag of [true, false]) {
      const query = { kinds, threads: flag, pageSize: 200, pageToken: '' };
      await this.note(
        `unread ${flag}`,
        chat.messages.listUnread(caller, query).then(({ items }) => items),
      );
      await this.pages(`followed ${flag}`, (page) =>
        chat.threads.list(caller, { ...page, followed: true, unread: flag }),
      );
    }
    for (const query of ['pump', 'has:file'])
      await this.pages(`search ${query}`, async ({ pageToken }) => {
        // On a busy machine, a search responds before it has seen all messages.
        for (;;) {
          const { hits, nextPageToken, isCut, missingBefore } = await chat.search.find(caller, {
            pageToken,
            pageSize: 50,
            query,
          });
          if (!isCut && missingBefore === 0) return { items: hits, nextPageToken };
          await setImmediate();
        }
      });
    await this.pages('own account file', async ({ pageToken }) => {
      const part = await chat.accountFiles.own(caller, pageToken);
      return { ...part, items: part.text.split('\n') };
    });
    await this.pages('account file for the operator', async ({ pageToken }) => {
      const part = await chat.accountFiles.ofOther(operator, { username: caller.username, pageToken });
      return { ...part, items: part.text.split('\n') };
    });
  }

  async conversation({ id: conversationId, sent }: Room): Promise<void> {
    const { chat, caller } = this;
    const calls = new ThreadCalls(chat, caller, conversationId);
    const name = (what: string): string => `${what} in ${conversationId}`;
    await this.note(name('state'), calls.conversation());
    await this.note(name('pins'), chat.changes.listPinned(caller, conversationId));
    await this.note(name('changes'), chat.changes.list(caller, { conversationId, after: 0 }));
    await this.note(name('messages without replies'), calls.messages());
    await this.pages(name('files'), (page) => chat.files.list(caller, { ...page, conversationId }));
    const threads = await this.pages(name('threads'), (page) =>
      chat.threads.list(caller, { ...page, conversationId }),
    );
    for (const { thread } of threads ?? []) {
      await this.note(name(`thread ${thread.seq}`), calls.thread(thread.seq));
      for (const afterSeq of [0, undefined])
        await this.pages(name(`replies to ${thread.seq} after ${afterSeq}`), (page) =>
          chat.threads.listAnswers(caller, { ...page, conversationId, threadSeq: thread.seq, afterSeq }),
        );
    }
    const seqs = new Set(sent.map(({ seq }) => seq));
    const history = await this.note(name('messages'), calls.messages(0, false));
    for (const { seq, reactions = [], files = [] } of history?.messages ?? []) {
      if (!seqs.has(seq)) continue;
      const message = { conversationId, seq };
      await this.note(name(`message ${seq}`), chat.changes.get(caller, { conversationId, seqs: [seq] }));
      await this.note(name(`versions of ${seq}`), chat.changes.listVersions(caller, message));
      await this.note(name(`readers of ${seq}`), chat.readers.list(caller, message));
      for (const { emoji } of reactions)
        await this.pages(name(`${emoji} to ${seq}`), (page) =>
          chat.changes.listReactions(caller, { ...page, pageSize: 1, ...message, emoji }),
        );
      for (const { id: fileId, size } of files) {
        const opened = chat.files.open(caller, { fileId, message });
        await this.note(
          name(`file of ${seq}`),
          opened.then(({ read }) => bytesOf(read(0, size))),
        );
      }
    }
  }

  private async pages<T>(
    name: string,
    list: (page: PageRequest) => Promise<Page<T>>,
  ): Promise<T[] | undefined> {
    return this.note(
      name,
      allPages((pageToken) => list({ pageSize: 4, pageToken })),
    );
  }

  private async note<T>(name: string, request: Promise<T>): Promise<T | undefined> {
    const outcome = await outcomeOf(request);
    this.outcomes.set(name, outcome);
    return outcome.response;
  }
}
