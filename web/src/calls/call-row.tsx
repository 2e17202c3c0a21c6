import type { ReactNode } from 'react';
import { targetOfConversation } from '../../../src/client/rules/conversation-names.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import type { Message } from '../../../src/client/types.js';
import { classes } from '../ui/styles/classes.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { CameraIcon, PhoneIcon } from '../ui/icons/icons.js';
import { callDetail, callText, callTitle, isMissed, type SeenCall } from '../model/messages/call-text.js';
import { CallPeople } from './call-people.js';
import styles from './call-row.module.css';
import { useLiveCall, type LiveCall } from './live-calls.js';
import { useCallManager } from './use-call-manager.js';

type CallRowProps = SeenCall & {
  readonly message: Message;
  readonly mayCall: boolean;
  readonly focusable: boolean;
  /** The time of the message. */
  readonly children: ReactNode;
};

/** Milliseconds by which a call's message and the joining of its starter can be apart. */
const startSpread = 15_000;

/** A call among the messages: who is in it and a way to join, or how it has ended and a way to call back. */
export function CallRow({ call, own, message, mayCall, focusable, children }: CallRowProps) {
  const { conversationId, createTime } = message;
  const { phone, isEnabled, line, call: joined } = useCallManager();
  const running = useLiveCall(conversationId);
  const conversation = phone.find({ conversationId });
  const live = conversation?.group && running && isCallOf(running, message) ? running : undefined;
  const people = live?.usernames ?? call.participants;
  const seconds = live ? (serverClock.time() - createTime) / 1_000 : (call.seconds ?? 0);
  const detail = people ? (
    <CallPeople
      usernames={people}
      seconds={seconds}
      isExact={!live && !!call.outcome}
      focusable={focusable}
    />
  ) : (
    callDetail({ call, own })
  );
  const mayStart = mayCall && isEnabled && conversation && !conversation.blocked;
  const button = { className: styles.action, tabIndex: focusable ? 0 : -1 };
  return (
    <>
      <div className={classes(styles.call, live && styles.live)}>
        <span className={classes(styles.sign, isMissed({ call, own }) && styles.missed)}>
          {call.video ? <CameraIcon size={18} /> : <PhoneIcon size={18} />}
        </span>
        <p>
          <span className={styles.title}>{live ? t('calls.inProgress') : callTitle({ call, own })}</span>{' '}
          {detail && <span className={styles.detail}>{detail}</span>}
        </p>
        {mayStart && live && joined?.conversationId !== conversationId && (
          <Button {...button} look="main" onClick={() => void phone.call({ conversationId }, false)}>
            {t('calls.join')}
          </Button>
        )}
        {mayStart && !conversation.group && (
          <Button
            {...button}
            disabled={line !== undefined || running !== undefined}
            onClick={() => void phone.call(targetOfConversation(conversation), call.video)}
          >
            {own ? t('calls.callAgain') : t('calls.callBack')}
          </Button>
        )}
      </div>
      {children}
    </>
  );
}

/** Until a device names the call's message, it is the one that was sent as the call began. */
function isCallOf({ seq, since }: LiveCall, message: Message): boolean {
  return seq === undefined ? Math.abs(message.createTime - since) < startSpread : seq === message.seq;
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
