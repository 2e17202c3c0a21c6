import { useEffect, useEffectEvent, useRef, useState, type RefObject } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import type { OutboxExtras } from '../../../../src/client/outbox/outbox-storage.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Time } from '../../../../src/client/types.js';
import { MentionAllDialog } from '../mentions/mention-all-dialog.js';
import { onHold } from '../../ui/input/long-press.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { mentionAllCount } from '../mentions/mention-all-count.js';
import { useSession } from '../../session/session-context.js';
import { Dialog } from '../../ui/layout/dialog.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { ChevronDownIcon } from '../../ui/icons/icons.js';
import { Notice } from '../../ui/feedback/notice.js';
import { showToast } from '../../ui/feedback/toast.js';
import { t } from '../../i18n/translate.js';
import { takeDoubt } from './attempts.js';
import { requestOf, scheduleDraft } from './schedule-draft.js';
import { ScheduledList } from './scheduled-list.js';
import { TimeChoice } from './time-choice.js';
import { timeText } from './time-text.js';
import { useScheduling } from './use-scheduling.js';

type SendLaterProps = {
  readonly message: NewMessage;
  readonly field: RefObject<HTMLTextAreaElement | null>;
  /** Name of the draft that has the text. */
  readonly draft: string;
  /** Whether it could be sent now. */
  readonly isReady: boolean;
  readonly hasFiles: boolean;
  readonly onProblem: (problem: string) => void;
  /** Checks the text first, and calls `schedule` if it may be posted. */
  readonly before: (schedule: () => void) => void;
};

/** The button beside the one that sends, and its questions. */
export function SendLater({ message, field, draft, isReady, hasFiles, onProblem, before }: SendLaterProps) {
  const open = useSession();
  const { drafts, session } = open;
  const { timeline } = message;
  const [asked, setAsked] = useState<{ readonly extras: OutboxExtras; readonly called: number }>();

  const ask = () => {
    if (!isReady) return;
    if (hasFiles) onProblem(t('messages.scheduled.noFiles'));
    else before(askTime);
  };
  const askTime = () => {
    const extras = message.extras();
    if (!extras) return;
    const text = drafts.get(draft);
    const isDoubled = takeDoubt(drafts, timeline, text, JSON.stringify(requestOf(text, timeline, extras)));
    onProblem(isDoubled ? t('conversation.maybeScheduled') : '');
    if (isDoubled) return;
    const place = { threadSeq: timeline.threadSeq, alsoToGroup: extras.alsoToGroup };
    setAsked({ extras, called: mentionAllCount(text, conversationOf(message)?.group, place) });
  };
  useOtherWays(field, ask);

  const schedule = async (extras: OutboxExtras, sendTime: Time) => {
    await scheduleDraft(drafts, draft, {
      timeline,
      extras,
      newId: session.client.random.id(),
      schedule: async (request) => ScheduledList.of(open).schedule({ ...request, sendTime }),
    });
    // The user may have closed the dialog meanwhile, and begun another message.
    if (drafts.get(draft) === '') message.onGone();
    setAsked((now) => (now === asked ? undefined : now));
    showToast({ text: t('messages.scheduled.done', { time: timeText(sendTime, serverClock.time()) }) });
  };

  const isAsking = asked !== undefined;
  const wasAsking = useRef(false);
  useEffect(() => {
    if (wasAsking.current && !isAsking) field.current?.focus();
    wasAsking.current = isAsking;
  }, [isAsking, field]);

  const close = () => setAsked(undefined);
  return (
    <>
      <IconButton
        label={t('messages.scheduled.schedule')}
        aria-haspopup="dialog"
        disabled={!isReady}
        onClick={ask}
      >
        <ChevronDownIcon size={16} />
      </IconButton>
      {asked && asked.called > 0 && (
        <MentionAllDialog
          count={asked.called}
          text={drafts.get(draft)}
          group={conversationOf(message)?.title ?? ''}
          onClose={close}
          onSend={() => setAsked({ ...asked, called: 0 })}
        />
      )}
      {asked?.called === 0 && (
        <TimeDialog onChoose={async (time) => schedule(asked.extras, time)} onClose={close} />
      )}
    </>
  );
}

function conversationOf({ timeline }: NewMessage) {
  return timeline.getSnapshot().conversation;
}

type TimeDialogProps = { readonly onChoose: (time: Time) => Promise<void>; readonly onClose: () => void };

function TimeDialog({ onChoose, onClose }: TimeDialogProps) {
  const { busy, problem, run } = useScheduling();
  const isShown = useRef(false);
  useEffect(() => {
    isShown.current = true;
    return () => {
      isShown.current = false;
    };
  }, []);
  const choose = async (time: Time) => {
    try {
      await onChoose(time);
    } catch (error) {
      // The call goes on when the dialog is closed.
      if (!isShown.current && error instanceof ClientError)
        showToast({ text: t('messages.scheduled.failed', { why: error.message }) });
      throw error;
    }
  };
  return (
    <Dialog
      title={t('messages.scheduled.sendLater')}
      description={t('messages.scheduled.explanation')}
      onClose={onClose}
    >
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <TimeChoice busy={busy} onChoose={(time) => void run(async () => choose(time))} onCancel={onClose} />
    </Dialog>
  );
}

/** Calls `act` for a long press or right click on the button that sends, and for Ctrl+Shift+Enter in the field. */
function useOtherWays(field: RefObject<HTMLTextAreaElement | null>, act: () => void): void {
  const ask = useEffectEvent(act);
  useEffect(() => {
    const over = new AbortController();
    const { signal } = over;
    const send = field.current?.parentElement?.querySelector<HTMLElement>('[data-send]');
    const instead = (event: Event) => {
      event.preventDefault();
      ask();
    };
    const onKey = (event: KeyboardEvent) => {
      if (event.key === 'Enter' && event.shiftKey && (event.ctrlKey || event.metaKey)) instead(event);
    };
    send?.addEventListener('contextmenu', instead, { signal });
    send?.addEventListener('pointerdown', (event) => onHold(event, () => ask()), { signal });
    field.current?.addEventListener('keydown', onKey, { signal });
    return () => over.abort();
  }, [field]);
}
