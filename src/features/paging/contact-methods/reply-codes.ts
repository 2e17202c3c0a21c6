import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readRows } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { day } from '../../../platform/time/durations.js';
import { contactTables } from './tables.js';

/** Milliseconds for which a code isn't given to another page. */
const lifetime = 7 * day;

const acknowledgment = '(?:a|ack|acked|acknowledged?|ok|okay|y|yes|ja|👍\\p{Emoji_Modifier}?)';
const withCode = new RegExp(`^(?:${acknowledgment} ?)?(\\d{2,6})(?: ?${acknowledgment})?$`, 'u');
const withoutCode = new RegExp(`^(?:1|${acknowledgment}(?: ?1)?)$`, 'u');

export type Reply =
  | { readonly type: 'stop' | 'start' | 'other' }
  | { readonly type: 'acknowledge'; readonly code?: string };

/** Ignores case and punctuation. A sentence is never an acknowledgment: it may say "can't take 123". */
export function parseReply(text: string): Reply {
  const words = text
    .slice(0, 200)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s.,:;!#"'“”\p{Cf}-]+/gu, ' ')
    .trim();
  // Twilio's own keywords.
  if (/^(?:stop|stopall|unsubscribe|cancel|end|quit|revoke|optout)$/.test(words)) return { type: 'stop' };
  if (/^(?:start|unstop)$/.test(words)) return { type: 'start' };
  const code = withCode.exec(words)?.[1];
  if (code !== undefined) return { type: 'acknowledge', code };
  return { type: withoutCode.test(words) ? 'acknowledge' : 'other' };
}

export function randomDigits({ random }: Pick<ChatContext, 'random'>, length: number): string {
  const least = 10 ** (length - 1);
  return String(least + (Buffer.from(random(6)).readUIntBE(0, 6) % (9 * least)));
}

/** The person's code for this page. Codes are random, because a counter would start again after a restore. */
export async function replyCodeFor(context: ChatContext, accountId: string, page: string): Promise<string> {
  const { store, now } = context;
  const table = contactTables.replyCode;
  return transact(store, async (tx) => {
    const rows = await readRows(store, table.range(accountId));
    const known = rows.find(({ record }) => record.page === page);
    if (known) return known.parts[1];
    const taken = new Set(rows.map(({ parts: [, code] }) => code));
    const length = taken.size < 300 ? 3 : taken.size < 3_000 ? 4 : 6;
    let code = randomDigits(context, length);
    while (taken.has(code)) code = randomDigits(context, length);
    for (const row of rows.filter(({ record }) => now() - record.time > lifetime).slice(0, 100))
      tx.delete(row);
    tx.check(table.at(accountId, code), undefined);
    tx.put(table.at(accountId, code), { page, time: now() });
    tx.useReserve();
    return code;
  });
}

/** The pages that a reply from these people can mean. Without a code, these are all that were texted in the last day. */
export async function pagesMeant(
  { store, now }: ChatContext,
  accountIds: readonly string[],
  code: string | undefined,
): Promise<readonly { readonly accountId: string; readonly page: string }[]> {
  const rows = await Promise.all(
    accountIds.map(async (id) => readRows(store, contactTables.replyCode.range(id))),
  );
  return rows
    .flat()
    .filter(({ parts, record }) => (code === undefined ? now() - record.time < day : parts[1] === code))
    .map(({ parts: [accountId], record: { page } }) => ({ accountId, page }));
}
