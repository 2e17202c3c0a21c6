import { useMemo } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { parseMarkup } from '../../../../src/client/markup/parse-markup.js';
import type { Item, MarkupNode, TableRow } from '../../../../src/client/markup/markup-node.js';
import { useTrouble } from '../../connection/connection-line.js';
import { writerOf } from '../../model/messages/preview.js';
import { LinkIcon, MessageIcon } from '../../ui/icons/icons.js';
import { missingNote } from '../../search/messages/missing-note.js';
import { useMessageSearch } from '../../search/messages/use-message-search.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { IconLink } from '../../ui/controls/icon-link.js';
import { formatRoute } from '../../navigation/route.js';
import { shortDate } from '../../ui/time/times.js';
import { t } from '../../i18n/translate.js';
import listStyles from './file-list.module.css';
import styles from './link-list.module.css';
import { LoadMore } from './load-more.js';
import { EmptyState } from '../../ui/layout/empty-state.js';

/** The links of a conversation, the latest first. The server's search finds their messages. */
export function LinkList({ conversationId }: { readonly conversationId: string }) {
  const search = useMessageSearch({ query: 'has:link', conversationId, pageSize: 50 });
  const { hits, answered, hasMore, problem, loadMore } = search;
  const isOffline = useTrouble() !== undefined;
  const note = missingNote(search, isOffline);
  const links = useMemo(
    () => hits.flatMap(({ message }) => linksIn(message.text).map((href) => ({ message, href }))),
    [hits],
  );
  const isLoading = (!answered || hasMore) && problem === '' && !isOffline;
  return (
    <>
      {links.length > 0 && (
        <ul className={styles.links}>
          {links.map((link) => (
            <LinkRow key={`${link.message.seq} ${link.href}`} {...link} />
          ))}
        </ul>
      )}
      {note !== undefined && <p className={listStyles.empty}>{note}</p>}
      {note === undefined && links.length === 0 && !isLoading && (
        <EmptyState icon={<LinkIcon size={24} />} title={t('details.noLinks')} text={t('empty.linksText')} />
      )}
      {problem !== '' && hasMore && !isOffline && <Button onClick={loadMore}>{t('common.tryAgain')}</Button>}
      {isLoading && <LoadMore key={hits.length} onNear={loadMore} />}
    </>
  );
}

/** The host is never cut, because it tells where the link leads. */
function LinkRow({ message, href }: { readonly message: Message; readonly href: string }) {
  const { saved } = useSession();
  const people = usePeople();
  const { conversationId: id, seq: at, threadSeq: thread, createTime } = message;
  const { host, pathname, search, hash } = new URL(href);
  const path = pathname + search + hash;
  return (
    <li className={styles.row}>
      <a className={styles.link} href={href} target="_blank" rel="noopener noreferrer nofollow">
        <span className={styles.sign}>
          <LinkIcon />
        </span>
        <span className={styles.texts}>
          <bdi dir="ltr" className={styles.host}>
            {host}
          </bdi>{' '}
          {path !== '/' && (
            <bdi dir="ltr" className={styles.note}>
              {path}
            </bdi>
          )}{' '}
          <span className={styles.note}>
            <bdi>{writerOf(message, saved.accountId, true, people.nameOf)}</bdi>, {shortDate(createTime)}
          </span>
        </span>
      </a>
      <IconLink
        label={t('files.showInConversation')}
        href={formatRoute({ page: 'conversation', id, thread, at })}
      >
        <MessageIcon />
      </IconLink>
    </li>
  );
}

type Part = MarkupNode | Item | TableRow | TableRow['parts'][number];

/** The web addresses that the message of this text shows as links, each once. */
function linksIn(text: string): readonly string[] {
  return [...new Set(parseMarkup(text).flatMap(addressesOf))];
}

function addressesOf(part: Part): readonly string[] {
  if ('href' in part) return part.href.startsWith('http') ? [part.href] : [];
  return 'parts' in part ? part.parts.flatMap(addressesOf) : [];
}
