import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import type { KeyboardEvent, ReactNode } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { maxTextBytes } from '../../../../src/client/rules/limits.js';
import type { OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { OutboxExtras } from '../../../../src/client/outbox/outbox-storage.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import type { Timeline, TimelineSnapshot } from '../../../../src/client/timeline.js';
import { typedName } from '../../../../src/client/input/typed-name.js';
import type { ComposerFiles } from '../../files/upload/composer-files.js';
import {
  ComposeTargetBar,
  MentionAllDialog,
  DraftPreview,
  GroupNameMenu,
  MentionMenu,
  ScheduledLine,
  SendLater,
  ComposerTools,
  UrgentChoice,
} from './lazy.js';
import { FilesToSend, TextAsFile } from '../../files/lazy.js';
import { takeDoubt } from '../scheduled/attempts.js';
import { useSession } from '../../session/session-context.js';
import { hasKeys, isFinding } from '../../ui/input/focus.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { isConverting, typeInto, useTypingAnywhere } from '../../ui/input/typing.js';
import { editName } from '../../model/messages/compose-target.js';
import type { ComposeTarget } from '../../model/messages/compose-target.js';
import { EmojiChoice, SendButton } from './composer-buttons.js';
import { isOneLine, toMessages, useFittedHeight } from './composer-field.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import type { Partner } from '../../model/conversations/partner.js';
import { lengthHint } from './length-hint.js';
import { hasOpenFence } from './open-fence.js';
import { usePaste } from './use-paste.js';
import { useUrgentMode } from './use-urgent-mode.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { t } from '../../i18n/translate.js';
import styles from './composer.module.css';
import { mentionAllCount } from '../mentions/mention-all-count.js';

type ComposerProps = {
  readonly partner: Partner;
  /** Name under which the draft is stored. */
  readonly draft: string;
  readonly timeline: Timeline;
  readonly snapshot: TimelineSnapshot;
  /** The unsent message that is being edited. Undefined for a new message. */
  readonly editing: OutboxEntry | undefined;
  /** The message to which the new one replies, or the message that is being edited. */
  readonly about: ComposeTarget | undefined;
  /** Stops editing or replying. */
  readonly onLeave: () => void;
  readonly onSave: (text: string) => void;
  /** Begins to edit the user's last message. Returns false if that is impossible. */
  readonly onLast: () => boolean;
  readonly actions: Pick<RowActions, 'goTo' | 'reply'>;
  readonly onSent: () => void;
  /** For a thread: the name of the field. */
  readonly label?: string;
  /** What stands above the text of a new message, and below the field. */
  readonly above?: ReactNode;
  readonly below?: ReactNode;
  /** What these add to a new message. Undefined keeps it from being sent. */
  readonly extras?: () => OutboxExtras | undefined;
};

/** From this length in bytes on, the remaining space is shown. */
const closeToFull = maxTextBytes - 1_024;
const encoder = new TextEncoder();
/** Adds the last message with files, once the browser has stored them. Later messages are added after it. */
let addingFiles: Promise<unknown> | undefined;

/**
 * The field for writing messages. Enter sends, and Shift+Enter starts a new line. On phones, Enter starts a
 * new line, and a button sends.
 */
export function Composer(props: ComposerProps) {
  const { partner, timeline, snapshot, editing, about, onLeave, onSent, actions } = props;
  const { session, drafts, model } = useSession();
  const { conversation } = snapshot;
  const rewritten = about?.kind === 'edit' ? about.seq : undefined;
  const draft = rewritten === undefined ? props.draft : editName(conversation?.id ?? '', rewritten);
  const written = useSyncExternalStore(drafts.subscribe, () => drafts.get(draft));
  const [edited, setEdited] = useState(editing?.text ?? '');
  const text = editing ? edited : written;
  const [problem, setProblem] = useState('');
  const [enclosed, setEnclosed] = useState<ComposerFiles>();
  const [urgentMode, setUrgentMode] = useUrgentMode(props.draft);
  const field = useRef<HTMLTextAreaElement>(null);
  const pasted = usePaste(field);
  const begun = useRef(about);
  /** The focus has moved on to the messages. */
  const passed = useRef(false);
  const [caret, setCaret] = useState<number>();
  const [dismissed, setDismissed] = useState<number>();
  const name = typedName(text, caret);
  // A text that is about to be edited needs no names yet.
  const hasMenu =
    name &&
    name.from !== dismissed &&
    text !== textOf(snapshot, rewritten) &&
    (name.sign === '#' || conversation?.group);
  // Number of people whom `@all` is about to notify, if there are many.
  const [called, setCalled] = useState(0);
  const bytes = text.length * 3 < closeToFull ? 0 : encoder.encode(text).length;
  const over = bytes - maxTextBytes;
  const isNew = !editing && rewritten === undefined;
  const id = timeline.threadSeq ? 'answer' : 'compose';
  const place = conversation && threadKey(conversation.id, timeline.threadSeq);
  const NameMenu = name?.sign === '#' ? GroupNameMenu : MentionMenu;
  const files = enclosed ?? (editing ?? messageOf(snapshot, rewritten))?.files;
  const ready = (text.trim() !== '' || files !== undefined) && over <= 0;
  const message: NewMessage = {
    timeline,
    extras: () => {
      const added = props.extras ? props.extras() : {};
      return added && { ...added, ...(about && { replyTo: about.seq }) };
    },
    onGone: () => {
      onLeave();
      onSent();
    },
  };

  const write = (next: string) => {
    setProblem('');
    if (editing) setEdited(next);
    else drafts.set(draft, next);
    if (place && isNew) model.writing.signal(place);
  };

  const send = async (asked = false) => {
    // The user has to see what another tab has made of the files.
    if (!ready || enclosed?.refresh()) return;
    const extras = isNew ? message.extras() : {};
    if (!extras) return;
    if (isNew && takeDoubt(drafts, timeline, text)) {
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
      if (editing) {
        if (!(await session.outbox.edit(editing.key, text))) {
          // A server has stored it meanwhile.
          const id = editing.clientMessageId;
          const stored = timeline.getSnapshot().messages.find((one) => one.clientMessageId === id);
          if (!stored) {
            setProblem(t('conversation.tooLate'));
            return;
          }
          const { conversationId, seq } = stored;
          const base = stored.text === editing.text ? session.outbox.baseOf(stored) : {};
          await session.outbox.change({ kind: 'edit', conversationId, seq, text, base });
        }
        onLeave();
        return;
      }
      if (rewritten !== undefined) {
        if (text === textOf(snapshot, rewritten)) onLeave();
        else props.onSave(text.trimEnd());
        return;
      }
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
      if (about?.kind === 'reply') actions.reply(about);
      taken?.putBack();
      setUrgentMode(urgentMode);
      setProblem(error instanceof ClientError ? error.message : t('conversation.notKept'));
    }
  };

  useFittedHeight(field, text);
  useEffect(() => {
    const { current } = field;
    // Continue a draft at its end.
    current?.setSelectionRange(current.value.length, current.value.length);
    if (!passed.current && (editing || begun.current !== about || (hasKeys() && !isFinding())))
      current?.focus({ preventScroll: true });
    passed.current = false;
    begun.current = about;
  }, [editing, about]);
  useTypingAnywhere(field);

  const onKeyDown = (event: KeyboardEvent) => {
    if (isConverting(event.nativeEvent)) return;
    const { current: area } = field;
    if (event.key === 'Enter' && !event.shiftKey && (hasKeys() || event.ctrlKey || event.metaKey)) {
      // In code, Enter starts a new line. It must not replace what was selected to make it code.
      const before = text.slice(0, area?.selectionStart);
      if (!event.ctrlKey && !event.metaKey && hasOpenFence(before) && before.length === area?.selectionEnd)
        return;
      event.preventDefault();
      void send();
    } else if (event.key === 'ArrowUp' && !event.altKey && !event.ctrlKey && !event.metaKey) {
      // The first key press edits the last message. The next one moves on to the messages.
      const isPassing = text === textOf(snapshot, rewritten);
      const { current } = field;
      if (!current || (text !== '' && !isPassing)) return;
      const caretBefore = current.selectionStart;
      if (!isPassing || isOneLine(current)) event.preventDefault();
      if (!about && props.onLast()) return;
      if (!isPassing) toMessages();
      else if (isOneLine(current)) pass();
      // If there is a line above the cursor, the key moves the cursor there.
      else requestAnimationFrame(() => current.selectionStart === caretBefore && pass());
    }
  };

  /** Leaves an unchanged edit and moves on to the messages. */
  const pass = () => {
    passed.current = true;
    onLeave();
    toMessages();
  };

  return (
    <div className={styles.composer}>
      <LazyBoundary>
        <ScheduledLine timeline={timeline} />
      </LazyBoundary>
      {hasMenu && (
        <LazyBoundary>
          <NameMenu
            field={field}
            query={name.query}
            conversation={conversation}
            messages={snapshot.messages}
            onPick={(picked) => field.current && typeInto(field.current, `${name.sign}${picked} `, name.from)}
            onDismiss={() => setDismissed(name.from)}
          />
        </LazyBoundary>
      )}
      <div className={styles.box}>
        {(editing ?? about) && (
          <LazyBoundary>
            <ComposeTargetBar
              about={editing ? undefined : about}
              snapshot={snapshot}
              onShow={actions.goTo}
              onLeave={onLeave}
            />
          </LazyBoundary>
        )}
        {isNew && props.above}
        <LazyBoundary>
          <DraftPreview field={field} text={text} conversationId={conversation?.id} />
        </LazyBoundary>
        <EmojiChoice
          message={isNew ? message : undefined}
          onPick={(emoji) => field.current && typeInto(field.current, emoji)}
        />
        <textarea
          ref={field}
          id={id}
          data-writing
          className={styles.field}
          rows={1}
          aria-label={
            props.label ??
            (partner.kind === 'self'
              ? t('conversation.messageToYourself')
              : t('conversation.messageTo', { name: partner.name }))
          }
          aria-invalid={over > 0}
          aria-describedby={problem !== '' || bytes > closeToFull ? `${id}-note` : undefined}
          placeholder={props.label ?? t('conversation.write')}
          enterKeyHint={hasKeys() ? 'send' : 'enter'}
          // Without text, `auto` means left to right, also for the placeholder.
          dir={text === '' ? undefined : 'auto'}
          value={text}
          onChange={({ target }) => {
            write(target.value);
            setCaret(target.selectionStart);
          }}
          onSelect={({ currentTarget }) => setCaret(currentTarget.selectionStart)}
          onBlur={() => setCaret(undefined)}
          onKeyDown={onKeyDown}
        />
        <LazyBoundary>
          <ComposerTools
            conversationId={conversation?.id}
            field={field}
            text={text}
            message={isNew ? message : undefined}
          />
        </LazyBoundary>
        {isNew && partner.kind !== 'self' && (text !== '' || urgentMode) && (
          <LazyBoundary>
            <UrgentChoice
              {...{ conversation, text }}
              partnerName={partner.name}
              mode={urgentMode}
              onMode={setUrgentMode}
            />
          </LazyBoundary>
        )}
        {isNew && (
          <LazyBoundary waiting={<i className={styles.room} />}>
            <FilesToSend
              draft={draft}
              username={timeline.threadSeq ? undefined : partner.username}
              to={partner.name}
              isEmpty={text === ''}
              onChange={setEnclosed}
              onSend={() => void send()}
            />
          </LazyBoundary>
        )}
        {isNew && (
          <LazyBoundary>
            <SendLater
              {...{ message, field, draft }}
              isReady={ready && !urgentMode}
              hasFiles={!!enclosed}
              onProblem={setProblem}
            />
          </LazyBoundary>
        )}
        <SendButton disabled={!ready} onSend={() => void send()} />
      </div>
      {(problem !== '' || bytes > closeToFull) && (
        <p id={`${id}-note`} className={styles.note} role="status" data-over={over > 0 || problem !== ''}>
          {problem !== '' ? problem : lengthHint(text, over)}
          {isNew && over > 0 && (
            <LazyBoundary>
              {' '}
              <TextAsFile draft={draft} field={field} pasted={pasted} />
            </LazyBoundary>
          )}
        </p>
      )}
      {isNew && props.below}
      {called > 0 && (
        <LazyBoundary>
          <MentionAllDialog
            count={called}
            text={text}
            group={partner.name}
            onClose={() => setCalled(0)}
            onSend={() => void send(true)}
          />
        </LazyBoundary>
      )}
    </div>
  );
}

function messageOf({ messages }: TimelineSnapshot, seq: number | undefined) {
  return seq === undefined ? undefined : messages.find((message) => message.seq === seq);
}

/** The text of a loaded message. */
function textOf(snapshot: TimelineSnapshot, seq: number | undefined): string | undefined {
  const found = messageOf(snapshot, seq);
  return found?.withoutText ? '' : found?.text;
}
