import { createContext, useContext, useEffect, useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { ClientError } from '../../../../src/client/client-error.js';
import { useChat, useSession } from '../../session/session-context.js';
import { formatRoute } from '../../navigation/route.js';
import styles from './formatted-text.module.css';

/** Maximum number of names that are looked up in one session. */
const most = 200;
const asked = new WeakMap<ChatClient, Map<string, Promise<boolean>>>();

/** Whether a server may be asked about the words of a text. Never in an encrypted conversation. */
export const MayLookUp = createContext(false);

/** A group name in a text, such as `#ops`. It is a link if the user is in this group or can join it. */
export function GroupName({ text }: { readonly text: string }) {
  const { conversations } = useChat();
  const handle = text.slice(1);
  const own = conversations.find(({ group }) => group?.handle.toLowerCase() === handle.toLowerCase());
  const mayLookUp = useContext(MayLookUp);
  const isOpen = useIsOpen(own || !mayLookUp ? undefined : handle);
  if (!own && !isOpen) return text;
  const route = own ? ({ page: 'conversation', id: own.id } as const) : ({ page: 'groups', handle } as const);
  return (
    <a href={formatRoute(route)} className={styles.link}>
      {text}
    </a>
  );
}

function useIsOpen(handle: string | undefined): boolean {
  const { client } = useSession().session;
  const [found, setFound] = useState(false);
  useEffect(() => {
    if (handle === undefined) return;
    let isHere = true;
    void ask(client, handle).then((answer) => {
      if (isHere) setFound(answer);
    });
    return () => {
      isHere = false;
    };
  }, [client, handle]);
  return found;
}

async function ask(client: ChatClient, handle: string): Promise<boolean> {
  const known = asked.get(client) ?? new Map<string, Promise<boolean>>();
  asked.set(client, known);
  const name = handle.toLowerCase();
  const before = known.get(name);
  if (before) return before;
  if (known.size >= most) return false;
  const answer = client.groups.list({ pattern: handle, pageSize: 1 }).then(
    ({ items }) => items.length > 0,
    (error: unknown) => {
      if (!(error instanceof ClientError)) throw error;
      known.delete(name);
      return false;
    },
  );
  known.set(name, answer);
  return answer;
}
