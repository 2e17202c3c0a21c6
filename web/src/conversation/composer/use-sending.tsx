import { useCallback, useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import type { OutboxExtras } from '../../../../src/client/outbox/outbox-storage.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import type { ComposerFiles } from '../../files/upload/composer-files.js';
import { t } from '../../i18n/translate.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { useSession } from '../../session/session-context.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { mentionAllCount } from '../mentions/mention-all-count.js';
import { takeDoubt } from '../scheduled/attempts.js';
import type { ComposerProps } from './composer-props.js';
import { MentionAllDialog } from './lazy.js';
import { useCommands } from './use-commands.js';
import type { Urgency } from './use-urgent-mode.js';

/** What is in the composer now. */
type Written = {
  readonly text: string;
  readonly isReady: boolean;
  readonly enclosed: ComposerFiles | undefined;
  readonly urgency: Urgency;
  readonly setProblem: (problem: string) => void;
};

/** `message` and the functions stay the same while the user types. */
type Sending = {
  readonly message: NewMessage;
  /** Sends the message or runs the command. */
  readonly send: () => void;
  /** Calls `schedule` unless the text is a command that the user doesn't want to post. */
  readonly beforeScheduling: (schedule: () => void) => void;
  /** A command is being looked up or run. */
  readonly isBusy: boolean;
  /** What the user is asked first. */
  readonly question: ReactNode;
};

/** Adds the last message with files, once the browser has stored them. Later messages are added after it. */
let addingFiles: Promise<unknown> | undefined;

export function useSending(props: ComposerProps, written: Written): Sending {
  const { partner, timeline, draft, about } = props;
  const {
    text,
    isReady,
    enclosed,
    urgency: [urgentMode, setUrgentMode],
    setProblem,
  } = written;
  const { drafts, model } = useSession();
  const { conversation } = props.snapshot;
  const place = conversation && threadKey(conversation.id, timeline.threadSeq);
  const commands = useCommands(props, setProblem);
  // Number of people whom `@all` is about to notify, if there are many.
  const [called, setCalled] = useState(0);
  const message = useMemo(() => newMessage(props), [props]);

  const submit = async (asked = false) => {
    // The user has to see what another tab has made of the files.
    if (!isReady || enclosed?.refresh()) return;
    const extras = message.extras();
    if (!extras) return;
    if (takeDoubt(drafts, timeline, text)) {
      setProblem(t('conversation.maybeScheduled'));
      return;
    }
    const others = asked
      ? 0
      : mentionAllCount(text, conversation?.group, { ...extras, threadSeq: timeline.threadSeq });
    setCalled(others);
    if (others > 0) return;
    setProblem('');
    const taken = enclosed?.take();
    try {
      const all: OutboxExtras = {
        ...extras,
        ...(urgentMode && { content: { type: 'urgent', mode: urgentMode } }),
      };
      const sending = drafts.send(draft, (typed) => {
        if (!taken && !addingFiles) return timeline.send(typed.trimEnd(), all);
        const add = async () => timeline.send(typed.trimEnd(), { ...all, files: await taken?.files });
        const adding = addingFiles?.then(add, add) ?? add();
        const end = () => addingFiles === adding && (addingFiles = undefined);
        addingFiles = adding;
        adding.then(end, end);
        return adding;
      });
      message.onGone();
      setUrgentMode(undefined);
      if (place) model.writing.sent(place);
      await sending;
    } catch (error) {
      if (about) props.actions.reply(about);
      taken?.putBack();
      setUrgentMode(urgentMode);
      setProblem(error instanceof ClientError ? error.message : t('conversation.notKept'));
    }
  };

  const current = {
    send: () => {
      if (isReady) commands.screen(enclosed ? 'caption' : 'now', () => void submit());
      else void submit();
    },
    screen: commands.screen,
  };
  const latest = useRef(current);
  useLayoutEffect(() => {
    latest.current = current;
  });
  return {
    message,
    send: useCallback(() => latest.current.send(), []),
    beforeScheduling: useCallback((schedule: () => void) => latest.current.screen('later', schedule), []),
    isBusy: commands.isBusy,
    question:
      called === 0 ? (
        commands.dialog
      ) : (
        <LazyBoundary>
          <MentionAllDialog
            count={called}
            text={text}
            group={partner.name}
            onClose={() => setCalled(0)}
            onSend={() => void submit(true)}
          />
        </LazyBoundary>
      ),
  };
}

function newMessage({ timeline, about, extras, onLeave, onSent }: ComposerProps): NewMessage {
  return {
    timeline,
    extras: () => {
      const added = extras ? extras() : {};
      return added && { ...added, ...(about && { replyTo: about.seq }) };
    },
    onGone: () => {
      onLeave();
      onSent();
    },
  };
}
