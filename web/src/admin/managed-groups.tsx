import { useMemo, useState, type ReactNode } from 'react';
import { durationText } from '../../../src/client/display-text/retention-text.js';
import type { ManagedGroup } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import rows from '../ui/styles/settings-row.module.css';
import type { Named } from '../people/name-search.js';
import { useNameSearch } from '../people/use-name-search.js';
import { Button } from '../ui/controls/button.js';
import { HashIcon, MoreIcon } from '../ui/icons/icons.js';
import { MenuButton } from '../ui/menus/menu-button.js';
import type { MenuItem } from '../ui/menus/menu.js';
import { Notice } from '../ui/feedback/notice.js';
import { Section } from '../ui/layout/section.js';
import { forNames } from '../ui/input/typing.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import styles from './accounts-tab.module.css';
import { useAdmin } from './use-admin.js';
import { EmptyState } from '../ui/layout/empty-state.js';

type ManagedGroupsProps = {
  readonly lead: string;
  /** The list loads again when this changes. */
  readonly version: unknown;
  /** The state of the last action. */
  readonly busy: boolean;
  readonly problem: string;
  readonly itemsOf: (group: ManagedGroup) => readonly MenuItem[];
  /** Buttons for all groups, beside the search field. */
  readonly children?: ReactNode;
};

/** Finds any group of the service, and offers a menu for each. */
export function ManagedGroups({ lead, version, busy, problem, itemsOf, children }: ManagedGroupsProps) {
  const admin = useAdmin();
  const [query, setQuery] = useState('');
  const groups = useMemo<Named<ManagedGroup>>(
    () => ({
      read: async ({ pattern, ...page }, options) => {
        // The server already finds words within titles.
        if (/^\*./.test(pattern)) return { items: [], nextPageToken: '' };
        return admin.listGroups({ text: pattern.replaceAll('*', ''), ...page }, options);
      },
      idOf: ({ id }) => id,
      rank: (found) => found.toSorted((a, b) => a.title.localeCompare(b.title)),
    }),
    // Load the list again after an action.
    [admin, version],
  );
  const search = useNameSearch(groups, query.trim().replaceAll('"', ''));
  const { found, hasMore, loading } = search;
  return (
    <Section title={t('admin.groups')} lead={lead}>
      <div className={styles.head}>
        <input
          type="search"
          className={styles.find}
          aria-label={t('admin.findGroup')}
          placeholder={t('admin.findGroupByTitle')}
          {...forNames}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
        {children}
      </div>
      {(problem || search.problem) !== '' && <Notice look="bad">{problem || search.problem}</Notice>}
      {found.length > 0 && (
        <ul className={rows.list} aria-label={t('admin.groups')} aria-busy={busy}>
          {found.map((group) => (
            <li key={group.id} className={rows.row}>
              <div className={rows.text}>
                <p className={rows.name}>
                  <bdi>{group.title}</bdi>
                </p>
                <p className={rows.note}>{noteOf(group)}</p>
              </div>
              <MenuButton
                className={styles.more}
                label={t('forms.whatToDoWith', { name: group.title })}
                items={() => itemsOf(group)}
              >
                <MoreIcon size={18} />
              </MenuButton>
            </li>
          ))}
        </ul>
      )}
      {found.length === 0 && !loading && !hasMore && (
        <EmptyState
          icon={<HashIcon size={24} />}
          title={t('admin.noGroupFound')}
          text={t('empty.managedGroupsText')}
        />
      )}
      {found.length > 0 && hasMore && (
        <div>
          <Button busy={loading} onClick={search.loadMore}>
            {t('forms.showMore')}
          </Button>
        </div>
      )}
    </Section>
  );
}

function noteOf(group: ManagedGroup): string {
  const { handle, memberCount, retentionDays, held, readOnly, orphaned, open, preview } = group;
  const notes = [
    handle === '' ? '' : isolated(`#${handle}`),
    t('common.members', { count: memberCount }),
    open && !readOnly ? t(preview ? 'admin.previews.isOn' : 'admin.previews.isOff') : '',
    retentionDays === 0 ? '' : t('admin.keepsFor', { time: durationText(retentionDays) }),
    held ? t('admin.held') : '',
    readOnly ? t('admin.readOnly') : '',
    orphaned ? t('admin.orphaned') : '',
  ];
  return notes.filter(Boolean).join(' · ');
}
