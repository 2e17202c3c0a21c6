import type { ComponentProps, ReactNode } from 'react';
import { asDirect } from '../../../../src/client/rules/conversation-names.js';
import type { Conversation, Time } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { t } from '../../i18n/translate.js';
import { EncryptedMark } from '../../model/conversations/encrypted-mark.js';
import { formatRoute, type Route } from '../../navigation/route.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { HashIcon, LockIcon, PersonIcon } from '../../ui/icons/icons.js';
import { dayName } from '../../ui/time/times.js';
import { useToday } from '../../ui/time/use-today.js';
import styles from './context-line.module.css';

type ContextLineProps = Pick<ComponentProps<'a'>, 'onClick' | 'aria-current'> & {
  /** Where the message is. */
  readonly to: Route;
  /** Undefined until it is loaded. */
  readonly conversation: Conversation | undefined;
  /** The name of a public channel that the user has not joined. */
  readonly unjoined?: string | undefined;
  /** Follows the conversation's name, for example why the message is listed. */
  readonly notes?: readonly (string | false | undefined)[];
  readonly time?: Time | undefined;
  /** A mark at the end of the link. */
  readonly mark?: ReactNode;
  /** Buttons. They follow the link, because the message's own buttons cover the far end of the line. */
  readonly children?: ReactNode;
};

/** Above a message in a list: a link to its place, with its conversation and its day. */
export function ContextLine(props: ContextLineProps) {
  const { to, conversation, unjoined, notes = [], time, mark, children, ...link } = props;
  const { nameOf } = usePeople();
  useToday();
  const { username } = useSession().saved;
  const { id, group, title = '' } = (conversation && asDirect(conversation, username)) ?? {};
  const name =
    unjoined ?? (!conversation ? '…' : group ? title : nameOf(title) || t('common.deletedAccount'));
  const Icon = !group && conversation ? PersonIcon : group && group.join !== 'open' ? LockIcon : HashIcon;
  const details = [...notes, time !== undefined && dayName(time, Date.now())].filter((note) => !!note);
  return (
    <div className={styles.line}>
      <a {...link} href={formatRoute(to)} className={styles.link} data-context>
        {isEncrypted(id) ? <EncryptedMark id={id} /> : <Icon size={14} />}
        <bdi className={styles.name}>{name}</bdi>{' '}
        {details.map((detail, at) => (
          <span key={at} className={styles.detail}>
            <bdi>{detail}</bdi>{' '}
          </span>
        ))}
        {mark}
      </a>
      {children}
    </div>
  );
}

/** A small button in that line. */
export function ContextButton(props: ComponentProps<'button'>) {
  return <button type="button" {...props} className={styles.button} />;
}
