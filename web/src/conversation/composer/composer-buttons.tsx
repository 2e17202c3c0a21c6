import { memo, useRef, type ComponentProps } from 'react';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { FilesToSend } from '../../files/lazy.js';
import type { ComposerFiles, FileSources } from '../../files/upload/composer-files.js';
import { useFileDrop } from '../../files/upload/use-file-drop.js';
import { t } from '../../i18n/translate.js';
import type { Partner } from '../../model/conversations/partner.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { SendIcon } from '../../ui/icons/icons.js';
import { focusWriting } from '../../ui/input/focus.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import styles from './composer.module.css';
import { ComposerToolbar, SendLater } from './lazy.js';

type ComposerButtonsProps = Omit<
  Required<ComponentProps<typeof ComposerToolbar>>,
  'sources' | 'mayBeUrgent'
> & {
  readonly draft: string;
  readonly partner: Partner;
  readonly isReady: boolean;
  readonly onFiles: (enclosed: ComposerFiles | undefined) => void;
  readonly onProblem: (problem: string) => void;
  readonly onSend: () => void;
  readonly beforeScheduling: (schedule: () => void) => void;
};

/** The row below the text. It knows only whether there is a text, so that typing doesn't render it again. */
export const ComposerButtons = memo(function ComposerButtons(props: ComposerButtonsProps) {
  const { draft, partner, isReady, onFiles, onProblem, onSend, beforeScheduling, ...tools } = props;
  const { field, message, hasText, hasFiles, urgentMode } = tools;
  const encrypted = isEncrypted(message.timeline.conversationId);
  const sources = useRef<FileSources>(null);
  // Files can be pasted or dropped before `FilesToSend` has loaded. They wait for it here.
  const waiting = useRef<File[]>([]);
  const handOver = () => {
    if (waiting.current.length > 0) sources.current?.add(waiting.current.splice(0));
  };
  const isOver = useFileDrop(field, (files) => {
    waiting.current.push(...files);
    handOver();
  });
  return (
    <>
      {/* They appear together, because the toolbar's buttons open the file chooser and the recorder. */}
      <LazyBoundary>
        <FilesToSend
          ref={(loaded) => {
            sources.current = loaded;
            handOver();
          }}
          draft={draft}
          username={message.timeline.threadSeq || encrypted ? undefined : partner.username}
          to={partner.name}
          isEmpty={!hasText}
          isOver={isOver}
          onChange={onFiles}
          onSend={onSend}
        />
        <ComposerToolbar {...tools} sources={sources} mayBeUrgent={partner.kind !== 'self'} />
      </LazyBoundary>
      <div className={styles.sending} data-ready={isReady}>
        <IconButton
          label={t('conversation.send')}
          disabled={!isReady}
          data-send
          // Keep the focus in the field, so that phones keep the keyboard open.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => {
            focusWriting();
            onSend();
          }}
        >
          <SendIcon size={18} />
        </IconButton>
        {!encrypted && (
          <LazyBoundary waiting={<i />}>
            <SendLater
              message={message}
              field={field}
              draft={draft}
              hasFiles={hasFiles}
              onProblem={onProblem}
              isReady={isReady && !urgentMode}
              before={beforeScheduling}
            />
          </LazyBoundary>
        )}
      </div>
    </>
  );
});
