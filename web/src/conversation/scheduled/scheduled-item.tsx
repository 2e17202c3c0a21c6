import { useCallback, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { ScheduledChange, ScheduledMessage } from '../../../../src/client/rpc/scheduled-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Conversation } from '../../../../src/client/types.js';
import { MentionAllDialog } from '../mentions/mention-all-dialog.js';
import { FormattedText } from '../formatting/formatted-text.js';
import { ClockIcon, EditIcon, TrashIcon } from '../../ui/icons/icons.js';
import { mentionAllCount } from '../mentions/mention-all-count.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import choice from '../../ui/styles/choice.module.css';
import { copyText } from '../../ui/feedback/copy-text.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { formatRoute } from '../../navigation/route.js';
import { showToast } from '../../ui/feedback/toast.js';
import { isConverting } from '../../ui/input/typing.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { t } from '../../i18n/translate.js';
import { ScheduledList } from './scheduled-list.js';
import styles from './scheduled.module.css';
import { TimeChoice } from './time-choice.js';
import { timeText } from './time-text.js';
import { useScheduling } from './use-scheduling.js';
import { errorText } from '../../../../src/model/i18n/error-messages.js';

type ScheduledItemProps = {
  readonly message: ScheduledMessage;
  readonly isNamed: boolean;
  /** It was sent or deleted while the user was editing it. */
  readonly isGone: boolean;
  readonly onEditing: (isEditing: boolean) => void;
};

/** Number of characters that are shown of a long text at first. */
const shownAtFirst = 300;

/** A scheduled message, and what can be done with it. */
export function ScheduledItem({ message, isNamed, isGone, onEditing }: ScheduledItemProps) {
  const list = ScheduledList.of(useSession());
  const { id, text, sendTime, sending, refusal, title, threadSeq, replyTo } = message;
  const conversation = useConversation(message);
  const { busy, problem, run } = useScheduling();
  const [step, setStep] = useState<'text' | 'calling' | 'time' | 'delete'>();
  /** The new text, until it is saved. */
  const [edited, setEdited] = useState<string>();
  const item = useRef<HTMLLIElement>(null);
  const end = () => {
    setStep(undefined);
    setEdited(undefined);
    onEditing(false);
    item.current?.focus();
  };
  const edit = () => {
    setStep('text');
    onEditing(true);
  };
  useEscape(step !== undefined && step !== 'calling', (target) => {
    // With the focus in another message, the key is for that one.
    if ((target.closest('li') ?? item.current) !== item.current) return false;
    end();
    return true;
  });
  const update = (change: ScheduledChange) =>
    void run(async () => list.update(id, change)).then((isDone) => isDone && end());
  const remove = async () => {
    if (!(await list.cancel(id))) showToast({ text: t('messages.scheduled.alreadyGone') });
  };
  const calledBy = (said: string) => mentionAllCount(said, conversation?.group, message);
  const called = calledBy(text) > 0 ? 0 : calledBy(edited ?? '');
  // Servers change a refused message only together with its time.
  const save = () => (refusal ? setStep('time') : update({ text: edited?.trimEnd() }));
  const kind =
    threadSeq > 0 ? t('messages.scheduled.inThread') : replyTo > 0 && t('messages.scheduled.asReply');
  const isEditing = isGone || step === 'text' || step === 'calling';
  const isDeliverable = conversation ? !conversation.closed : message.username !== '';
  return (
    <li ref={item} className={styles.item} tabIndex={-1}>
      <p className={styles.about}>
        {isNamed && <Place message={message} conversation={conversation} />}
        <span>
          {sending ? t('messages.scheduled.sending') : timeText(sendTime, serverClock.time())}
          {kind && ` · ${kind}`}
        </span>
      </p>
      {!step && !sending && (
        <div className={styles.actions}>
          <IconButton label={t('conversation.edit')} disabled={busy} onClick={edit}>
            <EditIcon size={18} />
          </IconButton>
          <IconButton
            label={t('messages.scheduled.changeTime')}
            disabled={busy}
            onClick={() => setStep('time')}
          >
            <ClockIcon size={18} />
          </IconButton>
          <IconButton label={t('common.delete')} disabled={busy} onClick={() => setStep('delete')}>
            <TrashIcon size={18} />
          </IconButton>
          {isDeliverable && (
            <Button className={styles.now} disabled={busy} onClick={() => update({ sendTime: 'now' })}>
              {t('messages.scheduled.sendNow')}
            </Button>
          )}
        </div>
      )}
      {isEditing ? (
        <TextEditor text={edited ?? text} onText={setEdited} />
      ) : (
        <div className={styles.text} dir="auto">
          {title !== '' && <strong className={styles.title}>{title}</strong>}
          <FormattedText
            text={edited ?? text}
            mentions={undefined}
            accountId={undefined}
            inGroup={false}
            isPlain
            shownAtFirst={shownAtFirst}
          />
        </div>
      )}
      {refusal && (
        <p className={styles.problem}>
          {t('conversation.notSent')} {sentenceOf(refusal)}
        </p>
      )}
      {isGone && (
        <>
          <Notice look="bad">
            {sendTime <= serverClock.time() && !refusal
              ? t('messages.scheduled.sentMeanwhile')
              : t('messages.scheduled.goneMeanwhile')}
          </Notice>
          <div className={choice.choice}>
            <Button onClick={end}>{t('messages.scheduled.discard')}</Button>
            <Button look="main" onClick={() => void copyText(edited ?? text)}>
              {t('messages.copyText')}
            </Button>
          </div>
        </>
      )}
      {problem !== '' && !isGone && <Notice look="bad">{problem}</Notice>}
      {step === 'time' && !isGone && (
        <TimeChoice
          time={sendTime}
          busy={busy}
          onChoose={(time) => update({ text: edited?.trimEnd(), sendTime: time })}
          onCancel={end}
        />
      )}
      {isEditing && !isGone && (
        <div className={choice.choice}>
          <Button onClick={end}>{t('common.cancel')}</Button>
          <Button
            look="main"
            busy={busy}
            disabled={edited?.trim() === ''}
            onClick={() => (called > 0 ? setStep('calling') : save())}
          >
            {t('common.save')}
          </Button>
        </div>
      )}
      {step === 'calling' && (
        <MentionAllDialog
          count={called}
          text={edited ?? text}
          group={conversation?.title ?? ''}
          onClose={() => setStep('text')}
          onSend={save}
        />
      )}
      {step === 'delete' && (
        <div className={choice.choice}>
          <Button autoFocus onClick={end}>
            {t('messages.scheduled.keep')}
          </Button>
          <Button look="danger" busy={busy} onClick={() => void run(remove)}>
            {t('common.delete')}
          </Button>
        </div>
      )}
    </li>
  );
}

/** Takes Escape before the dialog does, which would close. `act` returns whether it has used the key. */
function useEscape(isWanted: boolean, act: (target: Element) => boolean): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !(event.target instanceof Element)) return;
    if (isConverting(event) || act(event.target)) event.stopImmediatePropagation();
  });
  useEffect(() => {
    if (!isWanted) return undefined;
    addEventListener('keydown', onKey, true);
    return () => removeEventListener('keydown', onKey, true);
  }, [isWanted]);
}

function TextEditor({ text, onText }: { readonly text: string; readonly onText: (text: string) => void }) {
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    const { current } = field;
    current?.focus();
    current?.setSelectionRange(current.value.length, current.value.length);
  }, []);
  return (
    <textarea
      ref={field}
      className={styles.editor}
      aria-label={t('messages.scheduled.text')}
      dir="auto"
      value={text}
      onChange={({ target }) => onText(target.value)}
    />
  );
}

type PlaceProps = { readonly message: ScheduledMessage; readonly conversation: Conversation | undefined };

/** The name of the conversation, which leads there. */
function Place({ message: { username, conversationId: id, threadSeq }, conversation }: PlaceProps) {
  const people = usePeople();
  const name = conversation?.title ?? username;
  if (name === '') return null;
  const route = conversation
    ? formatRoute({ page: 'conversation', id, thread: threadSeq || undefined })
    : formatRoute({ page: 'with', username });
  return (
    <a href={route}>
      <bdi>{conversation?.group ? name : people.nameOf(name)}</bdi>
    </a>
  );
}

/** Undefined before its first message, and if the user has left it. The list has only the latest conversations. */
function useConversation({ conversationId, username }: ScheduledMessage): Conversation | undefined {
  const { client } = useSession().session;
  const { conversations, hasMore } = useChat();
  const listed = conversations.find(({ id }) => id === conversationId);
  const mayBeOlder = !listed && hasMore && username === '';
  const load = useCallback(
    async (signal: AbortSignal) =>
      mayBeOlder ? client.getConversation({ conversationId }, { signal }) : undefined,
    [client, conversationId, mayBeOlder],
  );
  return useLoaded(load).value ?? listed;
}

/** In the reader's language. */
function sentenceOf({ reason, message }: NonNullable<ScheduledMessage['refusal']>): string {
  return errorText(reason, message);
}
