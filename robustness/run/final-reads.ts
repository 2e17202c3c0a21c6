import { lastText } from '../clients/follower.js';
import { nextPage, type Caller, type Login, type PageOf, type Way } from '../clients/caller.js';
import type { FileKeeper } from '../clients/file-keeper.js';
import { untilOk } from './people.js';

const pageSize = 200;

/**
 * Sends a last message to each conversation between two of these people. Returns the conversations of each
 * person.
 */
export async function sendLast(
  caller: Caller,
  logins: ReadonlyMap<string, Login>,
): Promise<Record<string, string[]>> {
  const names = [...logins.keys()];
  const conversations: Record<string, string[]> = Object.fromEntries(names.map((name) => [name, []]));
  for (const [i, from] of names.entries()) {
    for (const to of names.slice(i + 1)) {
      const login = logins.get(from);
      if (!login) continue;
      const clientMessageId = `last-${from}-${to}`;
      const message = { to, text: `${lastText} ${from} and ${to}`, clientMessageId };
      const reply = await untilOk(async (way) => caller.send(way, login, message));
      for (const name of [from, to]) conversations[name]?.push(reply.message?.conversationId ?? '');
    }
  }
  return conversations;
}

/** Reads all data as each person through each node. */
export async function readEverything(
  caller: Caller,
  logins: ReadonlyMap<string, Login>,
  nodes: number,
): Promise<void> {
  const reads = Array.from({ length: nodes }, async (_, node) => {
    for (const login of logins.values()) {
      const ids = await conversations(caller, login, node);
      for (const id of ids) {
        const request = { to: `#${id}`, size: pageSize, after: 0 };
        await pages(caller, node, async (way, page) => caller.listMessages(way, login, request, page));
      }
      await pages(caller, node, async (way, page) => caller.listUnread(way, login, pageSize, page));
    }
    const [first] = logins.values();
    if (first)
      await pages(caller, node, async (way, page) => caller.listAccounts(way, first, '*', pageSize, page));
  });
  await Promise.all(reads);
}

/** Reads each file through one of the nodes. Returns what has gone wrong. */
export async function readFiles(files: FileKeeper, nodes: number): Promise<string[]> {
  const trouble: string[] = [];
  for (const [i, file] of files.kept.entries())
    if (!(await files.read(file, i % nodes))) trouble.push(`file ${file.file} can't be read at the end`);
  return trouble;
}

async function conversations(caller: Caller, login: Login, node: number): Promise<string[]> {
  const found: string[] = [];
  await pages(caller, node, async (way, page) => {
    const ended = await caller.listConversations(way, login, pageSize, page);
    found.push(...(ended.reply?.conversations ?? []).map(({ id }) => id));
    return ended;
  });
  return found;
}

type Ended = {
  readonly outcome: string;
  readonly reason: string;
  readonly reply?: { readonly nextPageToken: string };
};

async function pages(
  caller: Caller,
  node: number,
  call: (way: Way, page: PageOf) => Promise<Ended>,
): Promise<void> {
  let page: PageOf | undefined = caller.firstPage();
  while (page) {
    const current: PageOf = page;
    const { nextPageToken } = await untilOk(async (way) => call(way, current), node);
    page = nextPageToken === '' ? undefined : nextPage(current, nextPageToken);
  }
}
