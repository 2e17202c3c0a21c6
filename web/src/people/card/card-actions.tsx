import { useState } from 'react';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import { BlockClient } from '../../../../src/client/rpc/block-client.js';
import { t } from '../../i18n/translate.js';
import { go } from '../../navigation/route.js';
import { useServiceRole } from '../../session/service-role.js';
import { useBlocked, useChat, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { attempt } from '../../ui/feedback/attempt.js';
import { copyText } from '../../ui/feedback/copy-text.js';
import {
  BlockIcon,
  CameraIcon,
  CopyIcon,
  LockIcon,
  MessageIcon,
  MoreIcon,
  MutedIcon,
  PeopleIcon,
  PhoneIcon,
} from '../../ui/icons/icons.js';
import { Menu, type MenuItem } from '../../ui/menus/menu.js';
import { openStatusDialog } from '../status/open-status-dialog.js';
import styles from './profile-card.module.css';
import type { Person } from './use-person.js';

type CardActionsProps = {
  readonly person: Person;
  /** Undefined if calls are turned off. */
  readonly onCall: ((withCamera: boolean) => void) | undefined;
  /** Both people have set up encryption. */
  readonly canVerify: boolean;
  readonly onAsk: (question: 'mute' | 'block' | 'verify') => void;
  /** Closes the card, and then runs the action. */
  readonly leave: (action: () => void) => void;
};

/** The buttons of a profile card. They offer only what the user may do with this person. */
export function CardActions({
  person: { username, profile, isGone },
  onCall,
  canVerify,
  onAsk,
  leave,
}: CardActionsProps) {
  const { saved, session, model } = useSession();
  const isBlocked = useBlocked().has(profile?.accountId ?? '');
  const isGuest = useServiceRole() === 'guest';
  const isListed = useChat().conversations.some(({ group, title }) => !group && title === username);
  const [row, setRow] = useState<HTMLElement | null>(null);
  if (username.toLowerCase() === saved.username.toLowerCase())
    return (
      <div className={styles.actions}>
        <Button onClick={() => leave(openStatusDialog)}>
          {profile?.status ? t('status.edit') : t('status.set')}
        </Button>
        <Button onClick={() => leave(() => go({ page: 'settings', part: 'profile' }))}>
          {t('profile.edit')}
        </Button>
      </div>
    );
  // Guests can't start conversations, and nobody can start one with an account that is gone.
  const mayWrite = isListed || (!isGuest && !isGone);
  const isReachable = mayWrite && !isGone && !isBlocked && !isBot(username);
  const open = () => go({ page: 'with', username });
  const call = (withCamera: boolean) =>
    leave(() => {
      open();
      onCall?.(withCamera);
    });
  const items: readonly (MenuItem | false)[] = [
    isReachable &&
      !!onCall && { label: t('calls.videoCall'), icon: <CameraIcon size={18} />, onSelect: () => call(true) },
    isReachable &&
      !isGuest && {
        label: t('details.newGroupWith', { name: model.people.plainName(username) }),
        icon: <PeopleIcon size={18} />,
        onSelect: () => leave(() => go({ page: 'new', username })),
      },
    {
      label: t('profile.copyUsername'),
      icon: <CopyIcon size={18} />,
      onSelect: () => void copyText(`@${username}`),
    },
    canVerify && {
      label: t('keys.verifyEntry'),
      icon: <LockIcon size={18} />,
      opens: true,
      onSelect: () => onAsk('verify'),
    },
    isReachable && {
      label: t('common.mute'),
      icon: <MutedIcon size={18} />,
      opens: true,
      onSelect: () => onAsk('mute'),
    },
    !isGone &&
      !isBlocked && {
        label: t('common.block'),
        icon: <BlockIcon size={18} />,
        danger: true,
        opens: true,
        onSelect: () => onAsk('block'),
      },
  ];
  const more = (
    <Button className={styles.more} aria-label={t('menus.moreActions')} title={t('menus.moreActions')}>
      <MoreIcon size={18} />
    </Button>
  );
  return (
    <div ref={setRow} className={styles.actions}>
      {mayWrite && (
        <Button look={isBlocked || isGone ? 'quiet' : 'main'} onClick={() => leave(open)}>
          <MessageIcon size={16} />
          {t('profile.message')}
        </Button>
      )}
      {isReachable && onCall && (
        <Button onClick={() => call(false)}>
          <PhoneIcon size={16} />
          {t('profile.call')}
        </Button>
      )}
      {isBlocked && (
        <Button onClick={() => void attempt(BlockClient.of(session.client).unblock(username))}>
          {t('common.unblock')}
        </Button>
      )}
      <Menu trigger={more} items={items.filter((item) => item !== false)} within={row} />
    </div>
  );
}
