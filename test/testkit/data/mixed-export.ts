// One history with any mix of edits, threads, reactions, files and pins, written as Slack's or Mattermost's export.
import { expect } from 'vitest';
import type { Message } from '../../../src/chat/context/types.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { claim, epoch, mattermostExport, said, seenBy, ts, type Files } from './imports.js';

export type Post = {
  readonly edited?: boolean;
  readonly pinned?: boolean;
  /** The position of the first message of its thread. */
  readonly root?: number | undefined;
  /** Up to 8 for each person. */
  readonly reactions?: number;
  readonly files?: number;
  /** Follows the number with which each text begins. */
  readonly text?: string;
};

export type History = {
  readonly program: 'Slack' | 'Mattermost';
  /** Two have a direct conversation, more have a private channel. */
  readonly people: number;
  readonly posts: readonly Post[];
};

const emoji = ['tada', 'eyes', 'fire', 'rocket', 'smile', 'wave', 'cat', 'dog'];

export function times<T>(length: number, make: (i: number) => T): T[] {
  return Array.from({ length }, (_, i) => make(i));
}

function detailsOf({ posts, people }: History) {
  return posts.map(({ edited = false, pinned = false, root, reactions = 0, files = 0, text = '' }, i) => ({
    i,
    edited,
    pinned,
    root,
    user: `u${i % people}`,
    text: `m${i}.${text}`,
    reactions: times(Math.min(reactions, emoji.length * people), (n) => ({
      user: `u${n % people}`,
      emoji_name: emoji[Math.floor(n / people)],
    })),
    files: times(files, (n) => `F${n}`),
  }));
}

export function exportOf(history: History): Files {
  const isSlack = history.program === 'Slack';
  const files = times(Math.max(0, ...history.posts.map((one) => one.files ?? 0)), (n): [string, string] => [
    isSlack ? `__uploads/F${n}/F${n}` : `data/F${n}`,
    'x'.repeat(n),
  ]);
  const members = times(history.people, (i) => `u${i}`);
  return { ...(isSlack ? ofSlack : ofMattermost)(history, members), ...Object.fromEntries(files) };
}

function ofSlack(history: History, members: readonly string[]): Files {
  return {
    'users.json': members.map((id) => ({ id, name: id })),
    [members.length > 2 ? 'groups.json' : 'dms.json']: [{ id: 'C1', name: 'deck', members }],
    'deck/2020-09-13.json': detailsOf(history).map((one) =>
      said(one.i, one.user, one.text, {
        ...(one.edited && { edited: { ts: ts(one.i + 5) } }),
        ...(one.pinned && { pinned_to: ['C1'] }),
        ...(one.root !== undefined && { thread_ts: ts(one.root) }),
        reactions: one.reactions.map(({ user, emoji_name: name }) => ({ name, users: [user] })),
        files: one.files.map((id) => ({ id })),
      }),
    ),
  };
}

function ofMattermost(history: History, members: readonly string[]): Files {
  const all = detailsOf(history);
  const fields = ({ i, user, text, reactions, edited, pinned, files }: (typeof all)[number]) => ({
    user,
    reactions,
    message: text,
    is_pinned: pinned,
    create_at: (epoch + i) * 1_000,
    edit_at: edited ? (epoch + i + 5) * 1_000 : 0,
    attachments: files.map((path) => ({ path })),
  });
  const posts = all
    .filter(({ root }) => root === undefined)
    .map((one) => ({ ...fields(one), replies: all.filter(({ root }) => root === one.i).map(fields) }));
  const user = members.map((username) => ({
    username,
    teams: [{ name: 'crew', channels: [{ name: 'deck' }] }],
  }));
  if (members.length === 2)
    return mattermostExport({
      user,
      direct_post: posts.map((one) => ({ ...one, channel_members: members })),
    });
  return mattermostExport({
    user,
    channel: [{ team: 'crew', name: 'deck', type: 'P' }],
    post: posts.map((one) => ({ ...one, team: 'crew', channel: 'deck' })),
  });
}

/** Checks that a member reads exactly this history. */
export async function expectHistory(chat: Chat, history: History): Promise<void> {
  const seen = Object.values(await seenBy(chat, await claim(chat, 'u0')));
  expect(seen).toHaveLength(1);
  // The parts of a divided message have the same time.
  const wholes: [Message, ...Message[]][] = [];
  for (const one of seen[0]?.messages ?? []) {
    const last = wholes.at(-1);
    if (last?.[0].createTime === one.createTime) last.push(one);
    else wholes.push([one]);
  }
  const positions = new Map<number | undefined, number>(wholes.map(([{ seq }], i) => [seq, i]));
  const actual = wholes.map(([first, ...rest]) => ({
    i: first.createTime / 1_000 - epoch,
    user: first.sender,
    // A message without a text shows the names of its files.
    text: [first, ...rest].map(({ text }) => (/^F\d/.test(text) ? '' : text)).join(''),
    edited: Boolean(first.editTime),
    pinned: Boolean(first.pinned),
    root: positions.get(history.people > 2 ? first.threadSeq : first.replyTo),
    reactions: (first.reactions ?? []).reduce((sum, { count }) => sum + count, 0),
    files: [first, ...rest].flatMap(({ files = [] }) => files.map(({ name }) => name)),
  }));
  const all = detailsOf(history);
  const pins = new Set(all.filter(({ pinned }) => pinned).slice(0, 100));
  expect(actual).toEqual(
    all.map((one) => ({ ...one, pinned: pins.has(one), reactions: one.reactions.length })),
  );
}
