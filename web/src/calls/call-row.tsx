import type { ReactNode } from 'react';
import { targetOfConversation } from '../../../src/client/rules/conversation-names.js';
import { classes } from '../ui/styles/classes.js';
import { t } from '../i18n/translate.js';
import { CameraIcon, PhoneIcon } from '../ui/icons/icons.js';
import { callDetail, callText, callTitle, isMissed } from '../model/messages/call-text.js';
import type { SeenCall } from '../model/messages/call-text.js';
import styles from './call-row.module.css';
import { useCallManager } from './use-call-manager.js';

type CallRowProps = SeenCall & {
  readonly conversationId: string;
  readonly mayCall: boolean;
  readonly focusable: boolean;
  /** The time of the message. */
  readonly children: ReactNode;
};

/** A call among the messages: how it has ended, and a way to call back. */
export function CallRow({ call, own, conversationId, mayCall, focusable, children }: CallRowProps) {
  const { phone, isEnabled, line, present } = useCallManager();
  const conversation = mayCall && isEnabled ? phone.find({ conversationId }) : undefined;
  const isBusy = line !== undefined || present.some((one) => one.conversationId === conversationId);
  const detail = callDetail({ call, own });
  return (
    <>
      <div className={styles.call}>
        <span className={classes(styles.sign, isMissed({ call, own }) && styles.missed)}>
          {call.video ? <CameraIcon /> : <PhoneIcon />}
        </span>
        <p>
          <span className={styles.title}>{callTitle({ call, own })}</span>{' '}
          {detail && <span className={styles.detail}>{detail}</span>}
        </p>
      </div>
      {conversation && !conversation.blocked && (
        <button
          type="button"
          className={styles.again}
          tabIndex={focusable ? 0 : -1}
          disabled={isBusy}
          onClick={() => void phone.call(targetOfConversation(conversation), call.video)}
        >
          {own ? t('calls.callAgain') : t('calls.callBack')}
        </button>
      )}
      {children}
    </>
  );
}

/** The same in the list of conversations. */
export function CallLine(props: SeenCall) {
  return (
    <span className={classes(styles.line, isMissed(props) && styles.missed)}>
      {props.call.video ? <CameraIcon size={15} /> : <PhoneIcon size={15} />}
      {callText(props)}
    </span>
  );
}
