import { isBot } from '../../../../src/client/display-text/people-text.js';
import type { ReactNode } from 'react';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import { asDirect } from '../../../../src/client/rules/conversation-names.js';
import type { Target } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { CallButtons } from '../../calls/lazy.js';
import { NameText } from '../../people/name-text.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { useTrouble } from '../../connection/connection-line.js';
import { isGroupChat } from '../../model/conversations/group-chat.js';
import { routeOf } from '../../model/conversations/routes.js';
import {
  EncryptedIcon,
  HashIcon,
  LockIcon,
  PeopleIcon,
  SearchIcon,
  ThreadIcon,
} from '../../ui/icons/icons.js';
import { Avatar } from '../../people/avatar.js';
import { classes } from '../../ui/styles/classes.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { IconLink } from '../../ui/controls/icon-link.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { PaneHeader } from '../../ui/layout/pane-header.js';
import { formatRoute } from '../../navigation/route.js';
import { t } from '../../i18n/translate.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './conversation-header.module.css';
import { shownName, type Partner } from '../../model/conversations/partner.js';

const FavoriteButton = lazy(async () => (await import('./favorite-button.js')).FavoriteButton);
const PresenceNote = lazy(async () => (await import('./presence-note.js')).PresenceNote);

type ConversationHeaderProps = {
  readonly partner: Partner;
  readonly conversation: ListedConversation | undefined;
  readonly target: Target;
  readonly hasDetails: boolean;
  readonly mayCall: boolean;
  /** Undefined if there are no messages yet. */
  readonly onFind: (() => void) | undefined;
};

/** The name of the other person or the group, which links to the details. */
export function ConversationHeader(props: ConversationHeaderProps) {
  const { partner, conversation, target, hasDetails, mayCall, onFind } = props;
  const trouble = useTrouble();
  const { name, username, kind } = partner;
  const { displayName = '', status = '' } = usePeople().called(username ?? '') ?? {};
  const me = useSession().saved.username;
  const named = conversation && asDirect(conversation, me);
  const group = named?.group;
  const encrypted = isEncrypted(conversation?.id);
  const text = noteOf(kind, displayName && isolated(`@${username}`), status, named);
  return (
    <PaneHeader
      title={kind === 'self' ? t('common.notes') : <NameText name={shownName(partner)} />}
      note={
        <>
          <span className={classes(styles.note, trouble && styles.onlyWide)}>
            {hasDetails && conversation && !trouble ? (
              <LazyBoundary waiting={text} failed={() => text}>
                <PresenceNote conversation={conversation}>{text}</PresenceNote>
              </LazyBoundary>
            ) : (
              text
            )}
          </span>
          <span className={styles.trouble} role="status">
            {trouble}
          </span>
        </>
      }
      before={
        kind !== 'unknown' && (
          <span className={styles.face}>
            {conversation && isGroupChat(conversation) && !partner.picture ? (
              <span className={styles.sign}>
                <PeopleIcon size={18} />
              </span>
            ) : group && !partner.picture ? (
              <span className={styles.sign} role="img" title={t(`groups.joins.${group.join}`)}>
                {encrypted ? (
                  <EncryptedIcon size={18} />
                ) : group.join === 'invited' ? (
                  <LockIcon size={18} />
                ) : (
                  <HashIcon size={18} />
                )}
              </span>
            ) : (
              <Avatar
                name={name}
                of={username}
                size="tiny"
                group={kind === 'group'}
                picture={partner.picture}
              />
            )}
          </span>
        )
      }
      {...(hasDetails && { details: formatRoute({ ...routeOf(target), part: 'details' }) })}
    >
      {encrypted && (
        <a
          className={classes(styles.members, styles.encrypted)}
          href={formatRoute({ ...routeOf(target), part: 'details' })}
          title={t('encrypted.mark')}
          aria-label={t('encrypted.mark')}
        >
          <EncryptedIcon size={18} />
          <span className={styles.onlyWide}>{t('encrypted.short')}</span>
        </a>
      )}
      {conversation && (
        <LazyBoundary>
          <FavoriteButton conversation={conversation} />
        </LazyBoundary>
      )}
      {group && (
        <a
          className={classes(styles.members, styles.onlyWide)}
          href={formatRoute({ ...routeOf(target), part: 'members' })}
          title={t('common.members', { count: group.memberCount })}
          aria-label={t('common.members', { count: group.memberCount })}
        >
          <PeopleIcon size={18} />
          {group.memberCount}
        </a>
      )}
      {mayCall && !isBot(username ?? '') && (
        <LazyBoundary>
          <CallButtons target={target} conversation={conversation} />
        </LazyBoundary>
      )}
      {conversation?.threadNews && (
        <IconLink
          label={t('conversation.threads')}
          href={formatRoute({ ...routeOf(target), part: 'threads' })}
        >
          <ThreadIcon />
        </IconLink>
      )}
      {onFind && (
        <IconButton label={t('conversation.find')} onClick={onFind}>
          <SearchIcon />
        </IconButton>
      )}
    </PaneHeader>
  );
}

function noteOf(
  kind: Partner['kind'],
  handle: string,
  status: string,
  conversation: ListedConversation | undefined,
): ReactNode {
  if (kind === 'self') return lineOf(t('common.onlyYou'), '');
  if (!conversation?.group) return lineOf(handle, status);
  const { memberCount, topic } = conversation.group;
  return lineOf(
    memberCount === 1 ? t('conversation.onlyYou') : t('common.members', { count: memberCount }),
    topic,
    // On wider screens, a button has the number.
    styles.onlyNarrow,
  );
}

/** What people have written has a box with its own direction, so that it loses its end and not its beginning. */
function lineOf(fact: string, written: string, factClass?: string): ReactNode {
  return (
    (fact || written) && (
      <>
        <span className={factClass}>{fact && written ? `${fact} · ` : fact}</span>
        <bdi>{written}</bdi>
      </>
    )
  );
}
