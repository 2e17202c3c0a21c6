import { useCallback, useRef, useState } from 'react';
import type { Conversation, Message, SearchHit } from '../../../src/client/types.js';
import { ContextButton, ContextLine } from '../conversation/lists/context-line.js';
import { ListedMessages } from '../conversation/lists/listed-messages.js';
import { t } from '../i18n/translate.js';
import type { Route } from '../navigation/route.js';
import { shownExcerpt } from '../search/messages/message-result.js';
import { useSession } from '../session/session-context.js';
import { Notice } from '../ui/feedback/notice.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import styles from './search-result.module.css';
import { useMatches } from './use-matches.js';

/** Where neighbors are looked for. Events and other threads can stand in between. */
const offsets = [-4, -3, -2, -1, 1, 2, 3, 4];
/** Longer messages show their excerpt. */
const longest = { characters: 500, lines: 10 };

type SearchResultProps = {
  readonly hit: SearchHit;
  /** Undefined until it is loaded. */
  readonly conversation: Conversation | undefined;
  readonly route: Route;
  readonly onChosen: () => void;
};

/** A message that was found, with its matches marked. On request, it stands between the messages before and after it. */
export function SearchResult({ hit, conversation, route, onChosen }: SearchResultProps) {
  const { accountId } = useSession().saved;
  const { message, unjoinedGroup } = hit;
  const { conversationId, seq, threadSeq, text } = message;
  const [hasContext, setContext] = useState(false);
  const [isWhole, setWhole] = useState(false);
  const { value: near = [], problem } = useNeighbors(message, hasContext);
  const item = useRef<HTMLLIElement>(null);
  useMatches(item, hit);
  const isLong = text.length > longest.characters || text.split('\n').length > longest.lines;
  // Older browsers can mark matches only in an excerpt.
  const isCut = !isWhole && !message.withoutText && (isLong || !('highlights' in CSS));
  const excerptOf = (one: Message) =>
    isCut &&
    one.seq === seq && (
      <p className={styles.excerpt} dir="auto">
        {shownExcerpt(hit, accountId).parts.map((part, at) =>
          part.found ? <mark key={at}>{part.text}</mark> : part.text,
        )}{' '}
        <button type="button" className={styles.whole} onClick={() => setWhole(true)}>
          {t('messages.showAll')}
        </button>
      </p>
    );
  return (
    <li ref={item} className={styles.result}>
      <ContextLine
        to={route}
        conversation={conversation}
        unjoined={unjoinedGroup?.title}
        notes={[unjoinedGroup && t('views.notJoined'), threadSeq !== undefined && t('threads.thread')]}
        time={message.createTime}
        onClick={onChosen}
      >
        {!unjoinedGroup && (
          <ContextButton onClick={() => setContext(!hasContext)}>
            {hasContext ? t('search.hideContext') : t('search.showContext')}
          </ContextButton>
        )}
      </ContextLine>
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <ListedMessages
        conversationId={conversationId}
        conversation={conversation}
        excerptOf={excerptOf}
        {...(hasContext && threadSeq && { threadSeq })}
        isPreview={unjoinedGroup !== undefined}
        messages={[
          ...near.filter((one) => one.seq < seq).slice(-1),
          message,
          ...near.filter((one) => one.seq > seq).slice(0, 1),
        ]}
      />
    </li>
  );
}

/** Nearby messages of the same thread, or outside threads, oldest first. */
function useNeighbors({ conversationId, seq, threadSeq }: Message, isWanted: boolean) {
  const { model, session } = useSession();
  const load = useCallback(
    async (signal: AbortSignal): Promise<readonly Message[]> => {
      if (!isWanted) return [];
      const seqs = [...new Set([threadSeq ?? 0, ...offsets.map((by) => seq + by)])].filter((one) => one > 0);
      return (await session.client.changes.get({ conversationId, seqs }, { signal }))
        .filter((one) => !one.event && !one.deleted && !model.blocked.has(one.senderId))
        .filter((one) => one.threadSeq === threadSeq || one.seq === threadSeq)
        .sort((a, b) => a.seq - b.seq);
    },
    [model, session, conversationId, seq, threadSeq, isWanted],
  );
  return useLoaded(load);
}
