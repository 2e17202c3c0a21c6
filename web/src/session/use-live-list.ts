import { useEffect, useState, useSyncExternalStore } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import {
  LiveList,
  type ListChange,
  type LiveListOptions,
  type LiveListSnapshot,
} from '../../../src/client/state/live-list.js';
import { t } from '../i18n/translate.js';
import { readingProblem } from '../ui/feedback/error-text.js';
import type { OpenSession } from './app.js';
import { useSession } from './session-context.js';
import { sharedLists } from './shared-lists.js';

/** Describes a `LiveList`. Each object is another list, so declare it outside of the component, or memoize it. */
export type ListSource<T> = Pick<LiveListOptions<T>, 'pause'> & {
  readonly load: (client: ChatClient, signal: AbortSignal) => Promise<readonly T[]>;
  readonly changed: ListChange;
  /** All components share one list, from its first use to the end of the session. Default: each has its own. */
  readonly isShared?: boolean;
};

export type ShownList<T> = LiveListSnapshot<T> & {
  /** Why the items are missing or outdated; empty if nothing has failed. */
  readonly problem: string;
  /** Undefined in the first rendering, unless it is shared. */
  readonly list: LiveList<T> | undefined;
};

const nothing = {};
const never = () => () => undefined;
const none = () => nothing;

/** Loads a list, and keeps it current. */
export function useLiveList<T>(source: ListSource<T>): ShownList<T> {
  const { model, session } = useSession();
  const [own, setOwn] = useState<{ readonly source: ListSource<T>; readonly list: LiveList<T> }>();
  useEffect(() => {
    if (source.isShared) return undefined;
    const list = startList({ model, session }, source);
    setOwn({ source, list });
    return () => list.close();
  }, [model, session, source]);
  const ownList = own?.source === source ? own.list : undefined;
  const list = source.isShared ? sharedList({ model, session }, source) : ownList;
  const snapshot = useSyncExternalStore<LiveListSnapshot<T>>(
    list?.subscribe ?? never,
    list?.getSnapshot ?? none,
  );
  const isUnreachable = useSyncExternalStore(
    model.subscribe,
    () => !snapshot.items && model.getSnapshot().connection.state === 'reconnecting',
  );
  if (snapshot.error) return { ...snapshot, list, problem: readingProblem(snapshot.error) };
  return { ...snapshot, list, problem: isUnreachable ? t('app.noServer') : '' };
}

/** The list of a source with `isShared`, for code outside of components. */
export function sharedList<T>(
  open: Pick<OpenSession, 'model' | 'session'>,
  source: ListSource<T>,
): LiveList<T> {
  const lists = sharedLists.get(open.model) ?? new Map<object, Pick<LiveList<unknown>, 'close'>>();
  sharedLists.set(open.model, lists);
  if (!lists.has(source)) lists.set(source, startList(open, source));
  return lists.get(source) as LiveList<T>;
}

function startList<T>(
  { model, session }: Pick<OpenSession, 'model' | 'session'>,
  { load, changed, pause }: ListSource<T>,
): LiveList<T> {
  const list = new LiveList(async (signal) => load(session.client, signal), { pause });
  list.start(model, changed);
  return list;
}
