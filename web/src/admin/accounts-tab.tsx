import { useEffect, useMemo, useState } from 'react';
import { isBot } from '../../../src/client/display-text/people-text.js';
import type { ManagedAccount } from '../../../src/client/types.js';
import { accountFileName, downloadFile } from '../browser/download.js';
import type { Named } from '../people/name-search.js';
import { useMoreNearEnd, useNameSearch } from '../people/use-name-search.js';
import { useSession } from '../session/session-context.js';
import { Avatar } from '../people/avatar.js';
import { PersonLink } from '../people/person-link.js';
import { Button } from '../ui/controls/button.js';
import { MoreIcon, SearchIcon } from '../ui/icons/icons.js';
import { MenuButton } from '../ui/menus/menu-button.js';
import { Notice } from '../ui/feedback/notice.js';
import { onReturn } from '../browser/on-return.js';
import { forNames } from '../ui/input/typing.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useVirtualList } from '../ui/layout/use-virtual-list.js';
import { itemsFor } from './account-actions.js';
import { DeleteAccountDialog } from './delete-account-dialog.js';
import { LinkDialog, type ShownLink } from './link-dialog.js';
import { NewAccountDialog } from './new-account-dialog.js';
import { t } from '../i18n/translate.js';
import styles from './accounts-tab.module.css';
import { useAdmin } from './use-admin.js';
import { useConfirmation } from '../ui/layout/use-confirmation.js';
import { EmptyState } from '../ui/layout/empty-state.js';

const rowHeight = 60;

/** All accounts of the service, with the possible actions. */
export function AccountsTab({ isOwner }: { readonly isOwner: boolean }) {
  const admin = useAdmin();
  const { saved } = useSession();
  const [query, setQuery] = useState('');
  const [done, setDone] = useState(0);
  const [dialog, setDialog] = useState<'new' | ShownLink | { readonly deleting: string }>();
  const { busy, problem, run } = useAction();
  const { ask, dialog: question } = useConfirmation();
  const accounts = useMemo<Named<ManagedAccount>>(
    () => ({
      read: async ({ pattern, ...page }, options) => {
        // The server already finds parts of names.
        if (/^\*./.test(pattern)) return { items: [], nextPageToken: '' };
        const text = /^[^*?]+(?=\*$)/.exec(pattern)?.[0];
        return admin.listAccounts(text === undefined ? { pattern, ...page } : { text, ...page }, options);
      },
      idOf: ({ id, username }) => `${id} ${username}`,
    }),
    // Load the list again after an action.
    [admin, done],
  );
  const search = useNameSearch(accounts, query.trim());
  const { found, loading, hasMore } = search;
  const { list, height, rows, styleOf } = useVirtualList(found.length, rowHeight);
  useMoreNearEnd(search, rows.at(-1));
  // Other administrators may have changed something.
  useEffect(() => onReturn(() => setDone((count) => count + 1)), []);
  const change = async (action: () => Promise<unknown>) => {
    if (await run(action)) setDone((count) => count + 1);
  };
  const close = () => {
    setDialog(undefined);
    setDone((count) => count + 1);
  };
  return (
    <>
      <div className={styles.head}>
        <input
          type="search"
          className={styles.find}
          aria-label={t('admin.findAccount')}
          placeholder={t('admin.findAccount')}
          {...forNames}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
        <Button look="main" onClick={() => setDialog('new')}>
          {t('admin.newAccount')}
        </Button>
      </div>
      {(problem || search.problem) !== '' && <Notice look="bad">{problem || search.problem}</Notice>}
      <ul
        ref={list}
        className={styles.rows}
        style={{ height }}
        aria-label={t('admin.accounts')}
        aria-busy={busy}
      >
        {rows.map((at) => {
          const account = found[at];
          if (!account) return null;
          const {
            username,
            displayName = '',
            role,
            state,
            silenced,
            withoutPassword,
            secondFactor,
          } = account;
          const items = itemsFor(account, {
            isOwner,
            isSelf: username === saved.username,
            change: (action) => void change(() => action(admin)),
            ask: (question, action) => ask(question, () => void change(() => action(admin))),
            askDelete: () => setDialog({ deleting: username }),
            save: () => void run(() => downloadFile(accountFileName(username), admin.accountFile(username))),
            showLink: () =>
              void run(async () => setDialog({ username, ...(await admin.createResetLink(username)) })),
          });
          const notes = [
            isBot(username) ? t('admin.bot') : '',
            role === (isBot(username) ? 'guest' : 'member') || state === 'reserved'
              ? ''
              : t(`admin.roles.${role}`),
            state === 'active' ? '' : t(`admin.states.${state}`),
            account.suspension ? t('admin.suspended') : '',
            silenced ? t('admin.silenced') : '',
            secondFactor ? t('admin.withFactor') : '',
          ];
          if (withoutPassword && !isBot(username) && state === 'active') notes.push(t('admin.noPasswordYet'));
          return (
            <li key={`${account.id} ${username}`} className={styles.row} style={styleOf(at)}>
              <Avatar name={displayName || username} of={username} size="small" />
              <div className={styles.about}>
                <PersonLink username={state === 'active' ? username : ''} className={styles.name}>
                  <bdi>{displayName || username}</bdi>
                  {displayName !== '' && <bdi className={styles.soft}>@{username}</bdi>}
                </PersonLink>
                <span className={styles.soft}>{notes.filter(Boolean).join(' · ')}</span>
              </div>
              {items.length > 0 && (
                <MenuButton
                  className={styles.more}
                  label={t('forms.whatToDoWith', { name: username })}
                  items={() => items}
                >
                  <MoreIcon size={18} />
                </MenuButton>
              )}
            </li>
          );
        })}
      </ul>
      {found.length === 0 && !loading && !hasMore && (
        <EmptyState
          icon={<SearchIcon size={24} />}
          title={t('admin.noAccountFound')}
          text={t('empty.spellingText')}
        />
      )}
      {question}
      {dialog === 'new' && <NewAccountDialog isOwner={isOwner} onClose={close} />}
      {typeof dialog === 'object' && 'link' in dialog && <LinkDialog shown={dialog} onClose={close} />}
      {typeof dialog === 'object' && 'deleting' in dialog && (
        <DeleteAccountDialog username={dialog.deleting} onClose={close} />
      )}
    </>
  );
}
