import type { ChatClient } from '../chat-client.js';
import { ClientError } from '../client-error.js';
import { senderText } from '../display-text/people-text.js';
import { UrgentClient, type UrgentTarget } from '../rpc/urgent-client.js';
import type { Message, Target } from '../types.js';
import { writers, type Field, type TranscriptFormat } from './formats.js';
import { messageFields, timeTextIn } from './message-fields.js';
import { messagesIn, type Period } from './period.js';
import { timelineFields, urgentFields } from './urgent-fields.js';
import { patience, withinRate } from './within-rate.js';

export type TranscriptRequest = Period & {
  readonly target: Target;
  readonly format: TranscriptFormat;
  /** The caller's username, for the heading. */
  readonly reader: string;
  /** An IANA name. By default the zone of this machine. */
  readonly timeZone?: string;
};

/**
 * The parts of a log with the messages of a period, as far as the caller may read them. Scripts rely on its form; people
 * get `transcriptDocument`. Marks nothing as read.
 * Throws ClientError, or the signal's reason; the last part is missing then.
 */
export async function* transcript(
  client: ChatClient,
  request: TranscriptRequest,
  { signal = new AbortController().signal }: { readonly signal?: AbortSignal } = {},
): AsyncGenerator<string> {
  const { clock, rewinds } = client;
  const { since, until, timeZone = new Intl.DateTimeFormat().resolvedOptions().timeZone } = request;
  const [writer, at, options] = [writers[request.format], timeTextIn(timeZone), { signal, patience }];
  const read = <T>(call: () => Promise<T>) => withinRate(call, clock, signal);
  const {
    id: conversationId,
    title,
    headSeq,
  } = await read(() => client.getConversation(request.target, { signal }));
  const { generation } = rewinds;

  async function urgencyOf(name: UrgentTarget): Promise<readonly Field[]> {
    const urgent = UrgentClient.of(client);
    const fields = [...urgentFields(await read(() => urgent.get(name, options)), at)];
    for (let token = ''; ;) {
      const pageToken = token;
      const page = await read(() => urgent.listTimeline(name, pageToken, options));
      token = page.nextPageToken;
      fields.push(...timelineFields(page, token === '', at));
      if (token === '') return fields;
    }
  }

  async function entryOf(message: Message, notes: readonly Field[] = []): Promise<string> {
    const { seq, createTime, editTime, deleted, content, threadSeq } = message;
    const name = { conversationId, seq };
    const fields = [...notes];
    try {
      const versions =
        editTime === undefined || deleted ? [] : await read(() => client.changes.listVersions(name, options));
      fields.push(...messageFields(message, versions, at));
      if (content?.type === 'urgent') fields.push(...(await urgencyOf(name)));
    } catch (error) {
      if (!(error instanceof ClientError && error.final)) throw error;
      const [now] = await read(() => client.changes.get({ conversationId, seqs: [seq] }, options));
      if (now && !now.deleted) throw error;
      fields.push({ label: 'This message was deleted while the transcript was being created.' });
    }
    const heading = { label: `${seq} · ${at(createTime)} ·`, value: senderText(message) };
    return writer.entry({
      heading,
      fields,
      inThread: threadSeq !== undefined,
      urgent: content?.type === 'urgent',
    });
  }

  yield writer.begin({
    heading: { label: 'Transcript:', value: title || '(deleted account)' },
    fields: [
      { label: `From ${at(since)} until ${at(until)}, time zone`, value: timeZone },
      { label: `As visible on ${at(clock.time())} to`, value: request.reader },
      { label: 'A complete transcript ends with a count of its messages.' },
    ],
  });
  const messages = messagesIn(
    (page) => read(() => client.listMessages({ target: { conversationId }, ...page }, options)),
    headSeq,
    request,
  );
  const olderRoots = new Set<number>();
  let firstSeq: number | undefined;
  let count = 0;
  for await (const message of messages) {
    firstSeq ??= message.seq;
    const { threadSeq } = message;
    if (threadSeq && threadSeq < firstSeq && !olderRoots.has(threadSeq)) {
      olderRoots.add(threadSeq);
      const [root] = await read(() => client.changes.get({ conversationId, seqs: [threadSeq] }, options));
      if (root)
        yield await entryOf(root, [
          { label: 'This message is from before the period. Its thread continues below.' },
        ]);
    }
    yield await entryOf(message);
    count += 1;
  }
  signal.throwIfAborted();
  // The parts would mix two histories.
  if (rewinds.generation !== generation) throw ClientError.ofConnection('HISTORY_REWOUND');
  yield writer.end(`End of the transcript. Messages in the period: ${count}.`);
}
