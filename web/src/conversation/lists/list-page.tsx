import type { ComponentProps, ReactNode } from 'react';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import { PageHeader } from '../../connection/page-header.js';
import { formatRoute, isList, useRoute } from '../../navigation/route.js';
import { classes } from '../../ui/styles/classes.js';
import panes from '../../ui/styles/split-pane.module.css';
import { ThreadPane } from '../thread-view/thread-pane.js';
import styles from './list-page.module.css';
import { onArrow } from './listed-keys.js';

type ListPageProps = {
  readonly title: string;
  readonly note?: string | undefined;
  /** Buttons in the header. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
};

/** The frame of the pages that list messages of several conversations, with the thread that is open beside them. */
export function ListPage({ title, note, actions, children }: ListPageProps) {
  const route = useRoute();
  const { id, thread } = isList(route) ? route : {};
  const isDivided = isList(route) && id !== undefined && thread !== undefined;
  return (
    <div className={classes(panes.place, isDivided && panes.divided)}>
      <div className={panes.conversation}>
        <PageHeader title={title} note={note}>
          {actions}
        </PageHeader>
        {children}
      </div>
      {isDivided && (
        <ThreadPane
          key={threadKey(id, thread)}
          conversationId={id}
          threadSeq={thread}
          back={formatRoute({ ...route, id: undefined, thread: undefined, at: undefined })}
        />
      )}
    </div>
  );
}

/** The part of such a page that scrolls. */
export function ListScroller(props: ComponentProps<'div'>) {
  return <div tabIndex={-1} {...props} className={styles.scroller} data-messages />;
}

/** Its items, each of which begins with a `ContextLine`. The arrow keys move from one to the next. */
export function ListItems(props: ComponentProps<'ul'>) {
  return <ul {...props} className={styles.items} onKeyDown={(event) => onArrow(event, '[data-context]')} />;
}

/** Notices and the button for more items. */
export function ListFooter({ children }: { readonly children: ReactNode }) {
  return <div className={styles.footer}>{children}</div>;
}

type ListFiltersProps<T> = {
  readonly label: string;
  readonly options: readonly (readonly [T, string])[];
  readonly value: T;
  readonly onValue: (value: T) => void;
};

/** Tabs below the header that narrow the list. */
export function ListFilters<T extends string>({ label, options, value, onValue }: ListFiltersProps<T>) {
  return (
    <div className={styles.filters} role="group" aria-label={label}>
      {options.map(([one, text]) => (
        <button
          key={one}
          type="button"
          className={styles.filter}
          aria-current={one === value || undefined}
          onClick={() => onValue(one)}
        >
          {text}
        </button>
      ))}
    </div>
  );
}
