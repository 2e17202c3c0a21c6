import { useRef, useState, useSyncExternalStore } from 'react';
import { typedName } from '../../../../src/client/input/typed-name.js';
import { maxTextBytes } from '../../../../src/client/rules/limits.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { EncryptedComposer } from '../../encryption/conversation/lazy.js';
import { TextAsFile } from '../../files/lazy.js';
import type { ComposerFiles } from '../../files/upload/composer-files.js';
import { t } from '../../i18n/translate.js';
import { isGroupChat } from '../../model/conversations/group-chat.js';
import { channelTitle } from '../../model/conversations/channel-name.js';
import { editName } from '../../model/messages/compose-target.js';
import { useSession } from '../../session/session-context.js';
import { hasKeys } from '../../ui/input/focus.js';
import { typeInto } from '../../ui/input/typing.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { ComposerButtons } from './composer-buttons.js';
import { useFittedHeight } from './composer-field.js';
import { rewrittenMessage, rewrittenText } from './composer-props.js';
import type { ComposerProps } from './composer-props.js';
import styles from './composer.module.css';
import {
  ComposeTargetBar,
  ComposerTools,
  DraftPreview,
  GroupNameMenu,
  MentionMenu,
  ScheduledLine,
  UrgentChoice,
} from './lazy.js';
import { lengthHint } from './length-hint.js';
import { useFieldKeys } from './use-field-keys.js';
import { usePaste } from './use-paste.js';
import { useSending } from './use-sending.js';
import { useUrgentMode } from './use-urgent-mode.js';

/** From this length in bytes on, the remaining space is shown. */
const closeToFull = maxTextBytes - 1_024;
const encoder = new TextEncoder();

/** The box for writing messages. In an encrypted conversation, it needs keys. */
export function Composer(props: ComposerProps) {
  const { timeline, snapshot } = props;
  const box = <ComposerBox {...props} />;
  if (!isEncrypted(timeline.conversationId)) return box;
  return (
    <EncryptedComposer conversation={snapshot.conversation} threadSeq={timeline.threadSeq}>
      {box}
    </EncryptedComposer>
  );
}

/**
 * Enter sends, and Shift+Enter starts a new line. On phones, Enter starts a
 * new line, and a button sends.
 */
function ComposerBox(props: ComposerProps) {
  const { partner, timeline, snapshot, editing, about, onLeave, actions } = props;
  const { drafts, model } = useSession();
  const { conversation } = snapshot;
  const isGroup = conversation?.group !== undefined && !isEncryptedDirect(conversation.id);
  const isNew = !editing && about?.kind !== 'edit';
  const draft = about?.kind === 'edit' ? editName(conversation?.id ?? '', about.seq) : props.draft;
  const written = useSyncExternalStore(drafts.subscribe, () => drafts.get(draft));
  const [edited, setEdited] = useState(editing?.text ?? '');
  const text = editing ? edited : written;
  const [problem, setProblem] = useState('');
  const [enclosed, setEnclosed] = useState<ComposerFiles>();
  const urgency = useUrgentMode(props.draft);
  const [urgentMode, setUrgentMode] = urgency;
  const field = useRef<HTMLTextAreaElement>(null);
  const pasted = usePaste(field);
  const [caret, setCaret] = useState<number>();
  const [dismissed, setDismissed] = useState<number>();
  const name = typedName(text, caret);
  // A text that is about to be edited needs no names yet.
  const hasMenu =
    name && name.from !== dismissed && text !== rewrittenText(props) && (name.sign === '#' || isGroup);
  const NameMenu = name?.sign === '#' ? GroupNameMenu : MentionMenu;
  const bytes = text.length * 3 < closeToFull ? 0 : encoder.encode(text).length;
  const over = bytes - maxTextBytes;
  const hasNote = problem !== '' || bytes > closeToFull;
  const id = timeline.threadSeq ? 'answer' : 'compose';
  const files = enclosed ?? (editing ?? rewrittenMessage(props))?.files;
  const isReady = (text.trim() !== '' || files !== undefined) && over <= 0;
  const isUrgent = isNew && partner.kind !== 'self' && urgentMode !== undefined;
  const sending = useSending(props, { text, isNew, isReady, enclosed, urgency, setProblem });
  const onKeyDown = useFieldKeys(props, field, text, sending.send);
  useFittedHeight(field, text);

  const write = (next: string) => {
    setProblem('');
    if (editing) setEdited(next);
    else drafts.set(draft, next);
    if (conversation && isNew) model.writing.signal(threadKey(conversation.id, timeline.threadSeq));
  };

  const label = props.label ?? (partner.kind === 'self' ? t('conversation.messageToYourself') : undefined);
  const addressee = isGroup && !isGroupChat(conversation) ? channelTitle(conversation) : partner.name;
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
      <div className={styles.box} data-idle={text === '' && !files && !about && !isUrgent ? '' : undefined}>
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
          <DraftPreview {...{ field, text, isGroup, isNew }} conversationId={conversation?.id} />
        </LazyBoundary>
        {isUrgent && (
          <LazyBoundary>
            <UrgentChoice
              {...{ conversation, text }}
              partnerName={partner.name}
              mode={urgentMode}
              onMode={setUrgentMode}
            />
          </LazyBoundary>
        )}
        <textarea
          ref={field}
          id={id}
          data-writing
          className={styles.field}
          rows={1}
          aria-label={label ?? t('conversation.messageTo', { name: partner.name })}
          aria-invalid={over > 0}
          aria-describedby={hasNote ? `${id}-note` : undefined}
          placeholder={
            label ??
            t(isEncrypted(timeline.conversationId) ? 'encrypted.placeholder' : 'conversation.placeholder', {
              name: isolated(addressee),
            })
          }
          enterKeyHint={hasKeys() ? 'send' : 'enter'}
          // Without text, `auto` means left to right, also for the placeholder.
          dir={text === '' ? undefined : 'auto'}
          value={text}
          onChange={({ target }) => {
            write(target.value);
            setCaret(target.selectionStart);
          }}
          onSelect={({ currentTarget }) => setCaret(currentTarget.selectionStart)}
          // A box that has grown stays so: shrinking would move the messages away under a finger.
          onFocus={({ currentTarget }) => currentTarget.parentElement?.toggleAttribute('data-used', true)}
          onBlur={() => setCaret(undefined)}
          onKeyDown={onKeyDown}
        />
        <LazyBoundary>
          <ComposerTools conversationId={conversation?.id} {...{ field, text, isNew, isGroup }} />
        </LazyBoundary>
        <ComposerButtons
          {...{ field, draft, partner, isGroup, urgentMode }}
          message={isNew ? sending.message : undefined}
          isReady={isReady && !sending.isBusy}
          hasText={text !== ''}
          hasFiles={!!enclosed}
          onFiles={setEnclosed}
          onUrgent={setUrgentMode}
          onProblem={setProblem}
          onSend={sending.send}
          beforeScheduling={sending.beforeScheduling}
        />
      </div>
      {hasNote && (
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
      {sending.question}
    </div>
  );
}
