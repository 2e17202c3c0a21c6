import {
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
  type Ref,
} from 'react';
import { createPortal } from 'react-dom';
import { draftName } from '../../session/drafts/draft-name.js';
import { useSession } from '../../session/session-context.js';
import { focusWriting } from '../../ui/input/focus.js';
import { AttachIcon, CloseIcon } from '../../ui/icons/icons.js';
import { t } from '../../i18n/translate.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { chosenFiles } from './chosen-files-store.js';
import { ChosenTile } from './chosen-tile.js';
import type { ComposerFiles, FileSources } from './composer-files.js';
import styles from './files-to-send.module.css';
import { contents } from '../transfer/outbox-blobs.js';
import { useVoiceRecording, type Ending } from './use-voice-recording.js';
import { VoiceRecorder } from './voice-recorder.js';

type FilesToSendProps = {
  readonly ref: Ref<FileSources>;
  /** The name of the conversation's draft. */
  readonly draft: string;
  /** In a direct conversation, which had its draft under this name as long as it had no id. */
  readonly username: string | undefined;
  /** To whom they are sent. */
  readonly to: string;
  /** Receives the files for the next message. Undefined: there are none. */
  readonly onChange: (enclosed: ComposerFiles | undefined) => void;
  /** Whether the message has no text. */
  readonly isEmpty: boolean;
  /** Whether files are being dragged over the page. */
  readonly isOver: boolean;
  /** Sends the message with the files that `onChange` has received. */
  readonly onSend: () => void;
};

/** Types of which cameras keep where and with what they were taken. */
const detailed = /^(image|video)\//;

/** Adds files or a recording to a message, and shows the files that will be sent with it. */
export function FilesToSend({
  ref,
  draft,
  username,
  to,
  onChange,
  isEmpty,
  isOver,
  onSend,
}: FilesToSendProps) {
  const { saved } = useSession();
  const name = `${saved.accountId} ${draft}`;
  const chosen = useSyncExternalStore(chosenFiles.subscribe, () => chosenFiles.get(name));
  const input = useRef<HTMLInputElement>(null);
  const { files, keepDetails, problem } = chosen;

  // The first message gives a conversation its id.
  const named = useRef(name);
  useEffect(() => {
    chosenFiles.rename(named.current, name);
    named.current = name;
    void chosenFiles.restore(name);
  }, [name]);
  // That message may have come while another conversation was open.
  const former = username === undefined ? name : `${saved.accountId} ${draftName({ username })}`;
  useEffect(() => {
    void chosenFiles.restore(former).then(() => chosenFiles.rename(former, named.current));
  }, [former]);

  const enclosed = useMemo(
    () => ({ refresh: () => chosenFiles.refresh(name), take: () => chosenFiles.take(name) }),
    [name],
  );
  const [isReceived, setReceived] = useState(false);
  const tell = useEffectEvent((told: ComposerFiles | undefined) => {
    onChange(told);
    setReceived(told !== undefined);
  });
  const hasFiles = files.length > 0;
  useEffect(() => {
    tell(hasFiles ? enclosed : undefined);
    return () => tell(undefined);
  }, [enclosed, hasFiles]);

  useEffect(() => {
    // If that fails, the next page does it.
    contents.tidy(chosenFiles.allIds()).catch(() => undefined);
  }, []);

  const add = (added: readonly File[]) => {
    void chosenFiles.add(name, added);
    focusWriting();
  };
  const [ended, setEnded] = useState<Ending>();
  const voice = useVoiceRecording(name, setEnded);
  useImperativeHandle(ref, () => ({
    add,
    choose: () => input.current?.click(),
    record: () => voice.start(),
  }));
  const afterRecording = useEffectEvent(() => {
    setEnded(undefined);
    focusWriting();
    // What came into the message meanwhile was hidden, and must not be sent unseen.
    if (ended === 'send' && isEmpty && files.length === 1) onSend();
  });
  // A message can be sent once it has received the recording, which takes a render.
  const isDue = ended !== undefined && isReceived === hasFiles;
  useEffect(() => {
    if (isDue) afterRecording();
  }, [isDue]);

  return (
    <>
      {(hasFiles || problem !== '') && !voice.recording && (
        <div className={styles.tray} role="group" aria-label={t('files.filesToSend')}>
          {hasFiles && (
            <ul className={styles.files}>
              {files.map((file) => (
                <ChosenTile
                  key={file.id}
                  file={file}
                  onReplace={(content) => {
                    chosenFiles.replace(name, file.id, content);
                    // The dialog holds the focus until it is gone.
                    setTimeout(() => focusWriting());
                  }}
                  onRemove={() => {
                    chosenFiles.remove(name, file.id);
                    focusWriting();
                  }}
                />
              ))}
            </ul>
          )}
          {problem !== '' && (
            <div className={styles.problem}>
              <p role="alert">{problem}</p>
              <IconButton
                label={t('common.close')}
                onClick={() => {
                  chosenFiles.setProblem(name, '');
                  focusWriting();
                }}
              >
                <CloseIcon size={18} />
              </IconButton>
            </div>
          )}
          {files.some(({ content }) => detailed.test(content.type)) && (
            <label className={styles.choice}>
              <input
                type="checkbox"
                checked={keepDetails}
                onChange={({ target }) => chosenFiles.setKeepDetails(name, target.checked)}
              />
              <span>
                {t('files.sendUnchanged')}
                {keepDetails && <strong className={styles.warning}>{t('files.detailsWarning')}</strong>}
              </span>
            </label>
          )}
        </div>
      )}
      <input
        ref={input}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          add([...(target.files ?? [])]);
          // The same file can be chosen again.
          target.value = '';
        }}
      />
      {voice.recording && <VoiceRecorder recording={voice.recording} onEnd={voice.end} />}
      {isOver &&
        createPortal(
          <div className={styles.drop} aria-hidden="true">
            <p>
              <AttachIcon size={28} />
              {t('files.dropHere', { to })}
            </p>
          </div>,
          document.body,
        )}
    </>
  );
}
