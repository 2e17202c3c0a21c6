import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { t } from '../../i18n/translate.js';
import type { MessageDialog, RowActions } from '../../model/messages/row-actions.js';
import { useFolds } from '../../model/messages/use-folds.js';
import { useReader } from '../../model/messages/use-reader.js';
import { go } from '../../navigation/route.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { onPress, onTap } from '../../ui/input/long-press.js';
import { classes } from '../../ui/styles/classes.js';
import { MessageDialogs } from '../message-actions/message-dialogs.js';
import rowStyles from '../message/message-row.module.css';
import { onListKey } from '../timeline/list-keys.js';
import list from '../timeline/message-list.module.css';
import { quoteIn, RowView } from '../timeline/row-view.js';
import { rowsOf } from '../timeline/rows.js';
import { ScrollAnchor } from '../timeline/scroll-anchor.js';
import styles from './preview.module.css';
import { usePreview, type PreviewPlace } from './use-preview.js';

type PreviewListProps = PreviewPlace & { readonly label: string; readonly onShow: (seq: number) => void };

const ignore = () => undefined;
/** Pixels above a linked message. */
const aboveLinked = 96;

/** The messages of a preview, or of one of its threads. Give it another key for another place. */
export function PreviewList({ label, onShow, ...place }: PreviewListProps) {
  const { conversationId: id, threadSeq, at } = place;
  const { messages, hasOlder, quotes, loading, problem, loadOlder, loadNewer } = usePreview(place);
  const outsider = useReader(undefined, threadSeq);
  const reader = useMemo(
    () => ({ ...outsider, inGroup: true, hasThreads: true, isPreview: true }),
    [outsider],
  );
  const { isFolded, isGone, unfold } = useFolds(true, messages, at);
  const [dialog, setDialog] = useState<MessageDialog>();
  const actions: RowActions = {
    select: ignore,
    remove: ignore,
    edit: ignore,
    reply: ignore,
    rewrite: ignore,
    react: ignore,
    pin: ignore,
    openThread: (seq) =>
      go({ page: 'conversation', id, thread: messages.find((one) => one.seq === seq)?.threadSeq ?? seq }),
    goTo: onShow,
    open: setDialog,
    attempt: (done, text) => void done.catch(() => showToast({ text })),
  };

  const scroller = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLOListElement>(null);
  const anchor = useRef<ScrollAnchor>(undefined);
  const isEmpty = messages.length === 0;
  useLayoutEffect(() => {
    if (isEmpty || !scroller.current || !content.current) return;
    const made = new ScrollAnchor(scroller.current, content.current, ignore);
    anchor.current = made;
    made.atEnd = at === undefined;
    const row = content.current.querySelector(`[data-seq="${at}"]`);
    if (row) made.show(row, aboveLinked);
    else made.toBottom();
    row?.animate([{ background: 'var(--selected)' }, {}], 1_500);
    row?.dispatchEvent(new Event('messageshown', { bubbles: true }));
    return () => made.close();
  }, [isEmpty, at]);

  const { accountId } = reader;
  const rows = rowsOf({ messages, hasOlder, pending: [], accountId, newAfter: undefined, isFolded, isGone });
  const last = rows.findLast(({ kind }) => kind === 'message');
  return (
    <div className={list.frame}>
      <div ref={scroller} className={list.scroller} onScroll={() => anchor.current?.remember()}>
        <div className={styles.edge}>
          {hasOlder && (
            <Button busy={loading} onClick={loadOlder}>
              {t('directory.older')}
            </Button>
          )}
          {isEmpty && !loading && problem === '' && <p>{t('directory.empty')}</p>}
        </div>
        <ol
          ref={content}
          className={classes(list.rows, rowStyles.withFaces, rowStyles.read)}
          aria-label={label}
          onPointerDown={onPress}
          onClick={onTap}
          onKeyDown={(event) =>
            onListKey(event, {
              Home: () => anchor.current?.toTop(),
              End: () => content.current?.lastElementChild?.scrollIntoView(),
              openThread: threadSeq ? undefined : actions.openThread,
              select: ignore,
            })
          }
        >
          {rows.map((row) => (
            <RowView
              key={row.key}
              row={row}
              reader={reader}
              actions={actions}
              above={false}
              quote={quoteIn(row, quotes, isFolded)}
              selected={undefined}
              focusable={row === last}
              onUnfold={unfold}
            />
          ))}
        </ol>
        <div className={styles.edge}>
          {problem !== '' && <Notice look="bad">{problem}</Notice>}
          <Button busy={loading} onClick={loadNewer}>
            {t('directory.newer')}
          </Button>
        </div>
      </div>
      {dialog && (
        <MessageDialogs
          dialog={dialog}
          messages={messages}
          actions={actions}
          onClose={() => setDialog(undefined)}
        />
      )}
    </div>
  );
}
