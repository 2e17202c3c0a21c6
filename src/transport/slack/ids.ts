import { isGroupId } from '../../chat/context/ids.js';
import type { Message } from '../../model/types.js';

export const teamId = 'T00000001';
export const team = { id: teamId, name: 'Holdfast', domain: 'holdfast' } as const;
export const appId = 'A00000001';
const million = 1_000_000;

/** A letter for a user, bot, file, channel or direct conversation, then the id in hexadecimal. */
export function slackId(kind: 'U' | 'B' | 'F' | 'C' | 'D', id: string): string {
  return kind + Buffer.from(id, 'base64url').toString('hex').toUpperCase();
}

export function idOf(kind: 'U' | 'B' | 'F' | 'C' | 'D', id: string): string | undefined {
  if (!id.startsWith(kind) || !/^.[\dA-F]{32}$/.test(id)) return undefined;
  return Buffer.from(id.slice(1), 'hex').toString('base64url');
}

export function channelId(id: string): string {
  return isGroupId(id) ? slackId('C', id.slice(1)) : slackId('D', id);
}

export function conversationIdOf(channel: string): string | undefined {
  const group = idOf('C', channel);
  return group === undefined ? idOf('D', channel) : `g${group}`;
}

/** The message's second, and the last six digits of its number. */
export function tsOf({ createTime, seq }: Pick<Message, 'createTime' | 'seq'>): string {
  return `${Math.floor(createTime / 1_000)}.${String(seq % million).padStart(6, '0')}`;
}

/** The numbers that a `ts` can mean. */
export function seqsOf(ts: string, headSeq: number): number[] {
  const seqs: number[] = [];
  for (let seq = Number(/^\d+\.(\d{6})$/.exec(ts)?.[1]); seq <= headSeq; seq += million)
    if (seq > 0) seqs.push(seq);
  return seqs.slice(-100);
}
