import type { Chat } from '../../../src/features/create-chat.js';
import { operator } from './admin.js';
import { allPages } from './test-chat.js';

type Found = { readonly text: string; readonly deleted?: boolean; readonly earlier?: object[] };

/** What an administrator's file has of somebody's messages. */
export async function sentBy(chat: Chat, username: string): Promise<readonly Found[]> {
  const parts = await allPages(async (pageToken) => {
    const part = await chat.accountFiles.ofOther(operator, { username, pageToken });
    return { items: [part.text], nextPageToken: part.nextPageToken };
  });
  return parts
    .join('')
    .split('\n')
    .filter((line) => line.includes('"type":"message"'))
    .map((line) => JSON.parse(line) as Found);
}
