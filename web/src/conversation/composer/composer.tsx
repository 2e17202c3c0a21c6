import { useRef, useState, useSyncExternalStore } from 'react';
import { maxTextBytes } from '../../../../src/client/rules/limits.js';
import { threadKey } from '../../../../src/client/rules/thread-key.js';
import { isEncrypted, isEncryptedDirect } from '../../../../src/model/content/encryption.js';
import { EncryptedComposer } from '../../encryption/conversation/lazy.js';
import { TextAsFile } from '../../files/lazy.js';
import type { ComposerFiles } from '../../files/upload/composer-files.js';
import { t } from '../../i18n/translate.js';
import { isGroupChat } from '../../model/conversations/group-chat.js';
import { channelTitle } from '../../model/conversations/channel-name.js';
import { useSession } from '../../session/session-context.js';
import { hasKeys } from '../../ui/input/focus.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { ComposerButtons } from './composer-buttons.js';
import { useFittedHeight } from './composer-field.js';
import type { ComposerProps } from './composer-props.js';
import styles from './composer.module.css';
import { ComposeTargetBar, ComposerTools, DraftPreview, ScheduledLine, UrgentChoice } from './lazy.js';
import { lengthHint } from './length-hint.js';
import { useFieldKeys } from './use-field-keys.js';
import { useNameMenu } from './use-name-menu.js';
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
  const { partner, timeline, snapshot, draft, about, onLeave, actions } = props;
  const { drafts, model } = useSession();
  const { conversation } = snapshot;
  const isGroup = conversation?.group !== undefined && !isEncryptedDirect(conversation.id);
  const text = useSyncExternalStore(drafts.subscribe, () => drafts.get(draft));
  const [problem, setProblem] = useState('');
  const [enclosed, setEnclosed] = useState<ComposerFiles>();
  const urgency = useUrgentMode(draft);
  const [urgentMode, setUrgentMode] = urgency;
  const field = useRef<HTMLTextAreaElement>(null);
  const pasted = usePaste(field);
  const { menu, setCaret } = useNameMenu({ field, text, conversation, messages: snapshot.messages, isGroup });
  const bytes = text.length * 3 < closeToFull ? 0 : encoder.encode(text).length;
  const over = bytes - maxTextBytes;
  const hasNote = problem !== '' || bytes > closeToFull;
  const id = timeline.threadSeq ? 'answer' : 'compose';
  const isReady = (text.trim() !== '' || enclosed !== undefined) && over <= 0;
  const isUrgent = partner.kind !== 'self' && urgentMode !== undefined;
  const sending = useSending(props, { text, isReady, enclosed, urgency, setProblem });
  const onKeyDown = useFieldKeys(props, field, text, sending.send);
  useFittedHeight(field, text);

  const write = (next: string) => {
    setProblem('');
    drafts.set(draft, next);
    if (conversation) model.writing.signal(threadKey(conversation.id, timeline.threadSeq));
  };

  const label = props.label ?? (partner.kind === 'self' ? t('conversation.messageToYourself') : undefined);
  const addressee = isGroup && !isGroupChat(conversation) ? channelTitle(conversation) : partner.name;
  return (
    <div className={styles.composer}>
      <LazyBoundary>
        <ScheduledLine timeline={timeline} />
      </LazyBoundary>
      {menu}
      <div
        className={styles.box}
        data-idle={text === '' && !enclosed && !about && !isUrgent ? '' : undefined}
      >
        {about && (
          <LazyBoundary>
            <ComposeTargetBar about={about} snapshot={snapshot} onShow={actions.goTo} onLeave={onLeave} />
          </LazyBoundary>
        )}
        {props.above}
        <LazyBoundary>
          <DraftPreview field={field} text={text} isGroup={isGroup} isNew conversationId={conversation?.id} />
        </LazyBoundary>
        {isUrgent && (
          <LazyBoundary>
            <UrgentChoice
              conversation={conversation}
              text={text}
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
          <ComposerTools
            conversationId={conversation?.id}
            field={field}
            text={text}
            isGroup={isGroup}
            isNew
          />
        </LazyBoundary>
        <ComposerButtons
          field={field}
          draft={draft}
          partner={partner}
          isGroup={isGroup}
          urgentMode={urgentMode}
          message={sending.message}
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
          {over > 0 && (
            <LazyBoundary>
              {' '}
              <TextAsFile draft={draft} field={field} pasted={pasted} />
            </LazyBoundary>
          )}
        </p>
      )}
      {props.below}
      {sending.question}
    </div>
  );
}
