import { useEffect, useMemo, useState } from 'react';
import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { memberActions, type MemberAction } from '../../../../src/client/rules/member-actions.js';
import type { Group, Member } from '../../../../src/client/types.js';
import { textOfPattern } from '../../../../src/client/input/wildcard.js';
import { useAdmission } from '../../encryption/conversation/use-admission.js';
import type { Named } from '../../people/name-search.js';
import { useMoreNearEnd, useNameSearch } from '../../people/use-name-search.js';
import { BlockDialog } from '../../people/block-dialog.js';
import { MuteDialog } from '../../notifications/mute-dialog.js';
import { PersonRow } from '../../people/person-row.js';
import { useBlocked, usePeople, useSession } from '../../session/session-context.js';
import { MoreIcon } from '../../ui/icons/icons.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { Notice } from '../../ui/feedback/notice.js';
import { go } from '../../navigation/route.js';
import { forNames } from '../../ui/input/typing.js';
import { useVirtualList } from '../../ui/layout/use-virtual-list.js';
import { t } from '../../i18n/translate.js';
import styles from '../../ui/styles/details.module.css';
import { useConfirmation } from '../../ui/layout/use-confirmation.js';
import listStyles from './member-list.module.css';
import { RemoveMemberDialog } from './remove-member-dialog.js';

const rowHeight = 44;
/** Number of members from which on there is a search field. */
const several = 12;
const ranks = { owner: 0, moderator: 1, member: 2 };

type MemberListProps = {
  readonly conversationId: string;
  readonly group: Group;
  /** Changes when members may have changed. */
  readonly changes: string;
};

/** The members of a group, with the possible actions on each. */
export function MemberList({ conversationId, group, changes }: MemberListProps) {
  const { session, saved, model } = useSession();
  const people = usePeople();
  const { groups } = session.client;
  const blocked = useBlocked();
  const [query, setQuery] = useState('');
  const [banned, setBanned] = useState(false);
  const [removing, setRemoving] = useState<string>();
  const [blocking, setBlocking] = useState<string>();
  const [muting, setMuting] = useState<string>();
  const { notice, dialog, run } = useAdmission();
  const { ask, dialog: question } = useConfirmation();
  const [done, setDone] = useState(0);
  const members = useMemo<Named<Member>>(
    () => ({
      read: async (request, options) => {
        // Searches for the beginning of a name also find display names.
        const text = textOfPattern(request.pattern);
        const asked = groups.listMembers({ ...request, text, conversationId, banned }, options);
        return model.people.with(asked, ({ accountId }) => [accountId]);
      },
      idOf: ({ accountId }) => accountId,
    }),
    // Load the list again when members or roles have changed.
    [groups, model, conversationId, banned, changes, done],
  );
  const anyBanned = useAnyBanned(conversationId, rightsIn(group).moderate, `${changes} ${done}`);
  const search = useNameSearch(members, query.trim());
  const { found, hasMore, loading } = search;
  // If all members are loaded, owners come first. The others are sorted by name.
  const shown = hasMore
    ? found
    : [...found].sort((a, b) => ranks[a.role ?? 'member'] - ranks[b.role ?? 'member']);
  const { list, height, rows, styleOf, inSight } = useVirtualList(shown.length, rowHeight);
  useMoreNearEnd(search, rows.at(-1));

  const change = (action: () => Promise<unknown>) =>
    void run(action).then(() => setDone((count) => count + 1));
  const itemsOf = (action: MemberAction, username: string): readonly MenuItem[] => {
    switch (action) {
      case 'write':
        return [
          {
            label: t('details.writeTo', { name: people.nameOf(username) }),
            onSelect: () => go({ page: 'with', username }),
          },
          { label: t('common.mute'), opens: true, onSelect: () => setMuting(username) },
        ];
      case 'remove':
        return [{ label: t('details.remove'), danger: true, onSelect: () => setRemoving(username) }];
      case 'ban':
        // The dialog for removing a member asks for confirmation.
        return [];
      default: {
        if (group.readOnly) return [];
        const setRole = () => groups.setRole({ conversationId, username, role: action });
        const label = t(`details.makeRole.${action}`);
        const isSelf = username === saved.username;
        if (!isSelf && action !== 'owner') return [{ label, onSelect: () => change(setRole) }];
        // After either change, it may be up to somebody else to undo it.
        const asked = isSelf
          ? {
              title: t('confirm.stepDown.title'),
              text: t('confirm.stepDown.text'),
              yes: t('confirm.stepDown.yes'),
            }
          : {
              title: t('confirm.channelOwner.title', { name: people.nameOf(username) }),
              text: t('confirm.channelOwner.text'),
              yes: label,
              harmless: true,
            };
        return [{ label, opens: true, onSelect: () => ask(asked, () => change(setRole)) }];
      }
    }
  };
  const itemsFor = (member: Member): readonly MenuItem[] => {
    const { accountId, username } = member;
    if (banned) {
      const usernames = [username];
      return [
        {
          label: t('details.addAgain'),
          onSelect: () => change(() => groups.addMembers({ conversationId, usernames })),
        },
      ];
    }
    const actions = memberActions(group.role, member, accountId === saved.accountId);
    const items = actions.flatMap((action) => itemsOf(action, username));
    if (accountId === saved.accountId) return items;
    if (blocked.has(accountId)) {
      const unblock = () => BlockClient.of(session.client).unblock(username);
      return [...items, { label: t('common.unblock'), onSelect: () => void run(unblock) }];
    }
    return [...items, { label: t('common.block'), danger: true, onSelect: () => setBlocking(username) }];
  };

  return (
    <div className={styles.section}>
      <div className={styles.sectionHead}>
        <h3 className={styles.sectionTitle}>{banned ? t('details.banned') : t('details.members')}</h3>
        {rightsIn(group).moderate && (anyBanned || banned) && (
          <button type="button" className={styles.textButton} onClick={() => setBanned(!banned)}>
            {banned ? t('details.showMembers') : t('details.showBanned')}
          </button>
        )}
      </div>
      {group.memberCount > several && (
        <input
          type="search"
          className={listStyles.find}
          aria-label={t('details.findMember')}
          placeholder={t('details.findMember')}
          {...forNames}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
      )}
      {notice}
      {dialog}
      <ul ref={list} className={listStyles.rows} style={{ height }} aria-label={t('details.members')}>
        {rows.map((at) => {
          const member = shown[at];
          if (!member) return null;
          const { accountId, username, role = 'member' } = member;
          const items = itemsFor(member);
          return (
            <li
              key={accountId}
              className={listStyles.row}
              style={styleOf(at)}
              aria-setsize={hasMore ? -1 : shown.length}
              aria-posinset={at + 1}
            >
              <PersonRow
                username={username}
                isWatched={!!inSight && at >= inSight.first && at <= inSight.last}
              />
              <span className={listStyles.soft}>{role !== 'member' && t(`details.roles.${role}`)}</span>
              {items.length === 0 && <span className={listStyles.gap} />}
              {items.length > 0 && (
                <MenuButton
                  className={listStyles.more}
                  label={t('forms.whatToDoWith', { name: people.fullName(username) })}
                  items={() => items}
                >
                  <MoreIcon size={18} />
                </MenuButton>
              )}
            </li>
          );
        })}
      </ul>
      {shown.length === 0 && !loading && (
        <p className={styles.note}>{banned ? t('details.nobodyBanned') : t('finding.nobodyFound')}</p>
      )}
      {search.problem !== '' && <Notice look="bad">{search.problem}</Notice>}
      {question}
      {blocking !== undefined && <BlockDialog username={blocking} onClose={() => setBlocking(undefined)} />}
      {muting !== undefined && <MuteDialog username={muting} onClose={() => setMuting(undefined)} />}
      {removing !== undefined && (
        <RemoveMemberDialog
          username={removing}
          onClose={() => setRemoving(undefined)}
          onRemove={async (ban) => {
            await groups.removeMember({ conversationId, username: removing, ban });
            setDone((count) => count + 1);
          }}
        />
      )}
    </div>
  );
}

/**
 * Whether somebody is banned from a group. `asks`: only moderators may know. `changes`: changes when the answer may have. The
 * earlier answer stays until the next one is there.
 */
function useAnyBanned(conversationId: string, asks: boolean, changes: string): boolean {
  const { groups } = useSession().session.client;
  const [found, setFound] = useState(false);
  useEffect(() => {
    if (!asks) return;
    const stop = new AbortController();
    groups.listMembers({ conversationId, banned: true, pageSize: 1 }, { signal: stop.signal }).then(
      // In a very large group, an empty page can have others after it.
      ({ items, nextPageToken }) => setFound(items.length > 0 || nextPageToken !== ''),
      // The list of members shows why servers can't be reached.
      () => undefined,
    );
    return () => stop.abort();
  }, [groups, conversationId, asks, changes]);
  return found;
}
