import { allPages } from '../../../src/client/rpc/all-pages.js';
import { PersonalClient } from '../../../src/client/rpc/personal-client.js';
import type { SavedMessage } from '../../../src/client/types.js';
import { ContextButton, ContextLine } from '../conversation/lists/context-line.js';
import { ListFooter, ListItems, ListPage, ListScroller } from '../conversation/lists/list-page.js';
import { ListedMessages } from '../conversation/lists/listed-messages.js';
import { t } from '../i18n/translate.js';
import { useConversations } from '../model/conversations/use-conversations.js';
import { useSession } from '../session/session-context.js';
import { useLiveList, type ListSource } from '../session/use-live-list.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { useAction } from '../ui/feedback/use-action.js';
import { BookmarkIcon } from '../ui/icons/icons.js';
import { EmptyState } from '../ui/layout/empty-state.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { RemindersButton } from './reminders-button.js';

const savedList: ListSource<SavedMessage> = {
  load: async (client, signal) => allPages((page) => PersonalClient.of(client).listSaved(page, { signal })),
  // A deleted message stays in the list, without its text.
  changed: ({ type }) => ['savedChanged', 'messageDeleted', 'conversationLeft', 'resync'].includes(type),
};

/** The user's saved messages from all conversations. */
export function SavedPage() {
  const { client } = useSession().session;
  const { busy, problem: refusal, run } = useAction();
  const { items, problem, list } = useLiveList(savedList);
  const conversations = useConversations(
    items?.flatMap(({ message }) => (message ? [message.conversationId] : [])) ?? [],
  );
  return (
    <ListPage title={t('menus.savedMessages')} note={t('saved.note')} actions={<RemindersButton />}>
      {refusal !== '' && <Notice look="bad">{refusal}</Notice>}
      <ListScroller>
        {!items && problem === '' && <PaneLoading />}
        {items?.length === 0 && (
          <EmptyState
            icon={<BookmarkIcon size={24} />}
            title={t('empty.saved')}
            text={t('empty.savedText')}
          />
        )}
        {items && items.length > 0 && (
          <ListItems aria-label={t('menus.savedMessages')}>
            {items.map(({ conversationId, seq, message }) => {
              const conversation = conversations.get(conversationId);
              const remove = async () =>
                PersonalClient.of(client).saveMessage({ conversationId, seq, remove: true });
              return (
                <li key={`${conversationId} ${seq}`}>
                  <ContextLine
                    to={{ page: 'conversation', id: conversationId, thread: message?.threadSeq, at: seq }}
                    conversation={conversation}
                    notes={[
                      message ? message.threadSeq !== undefined && t('threads.thread') : t('menus.gone'),
                      message?.deleted === true && t('menus.deleted'),
                    ]}
                    time={message?.createTime}
                  >
                    <ContextButton disabled={busy} onClick={() => void run(remove)}>
                      {t('menus.remove')}
                    </ContextButton>
                  </ContextLine>
                  {message && !message.deleted && (
                    <ListedMessages
                      conversationId={conversationId}
                      conversation={conversation}
                      messages={[message]}
                    />
                  )}
                </li>
              );
            })}
          </ListItems>
        )}
        {problem !== '' && (
          <ListFooter>
            <Notice look="bad">{problem}</Notice>
            <Button onClick={() => void list?.load()}>{t('common.tryAgain')}</Button>
          </ListFooter>
        )}
      </ListScroller>
    </ListPage>
  );
}
