import { memo, useEffect, useMemo, useState } from 'react';
import { fileSize } from '../../../../src/client/files/file-name.js';
import { waitingKind } from '../../../../src/client/files/waiting-kind.js';
import { fitsKind } from '../../../../src/model/content/file-kind.js';
import { extrasOf, type OutboxEntry } from '../../../../src/client/outbox/outbox-entry.js';
import type { WaitingFile } from '../../../../src/client/outbox/outbox-files.js';
import type { FileInfo } from '../../../../src/client/types.js';
import { UnsentFile } from './unsent-file.js';
import { isDelayed } from '../../model/messages/is-delayed.js';
import { useChat, useSession } from '../../session/session-context.js';
import { Sticker } from './sticker.js';
import { Button } from '../../ui/controls/button.js';
import { focusWriting } from '../../ui/input/focus.js';
import { Album } from './album.js';
import { isSeen } from '../file-types/file-kind.js';
import { FileLabel } from '../file-types/file-label.js';
import type { FileInMessage } from '../transfer/file-source.js';
import { rememberSent } from './files-of-message.js';
import { t } from '../../i18n/translate.js';
import filesStyles from './message-files.module.css';
import { contents } from '../transfer/outbox-blobs.js';
import styles from './pending-files.module.css';
import { AudioPlayer } from '../audio/audio-player.js';

const ignore = () => undefined;

/** The files of a message that is being sent, with the progress. */
export const PendingFiles = memo(function PendingFiles({ entry }: { readonly entry: OutboxEntry }) {
  const { model, session } = useSession();
  const { connection } = useChat();
  const { files = [], text, sentBytes, state, problem } = entry;
  const shown = useWaiting(entry);
  const seen = useMemo(() => shown.filter(({ file }) => isSeen(file)), [shown]);
  const others = shown.filter(({ file }) => !isSeen(file));
  const isStuck = state === 'refused' || isDelayed(entry, connection);
  // Otherwise the message itself says that it waits.
  const isMoving = shown.length > 0 && sentBytes !== undefined && state === 'sending' && !isStuck;
  // A text may have come from the message field, so that cancelling would drop its only copy.
  const savable = files.filter((_, at) => isStuck || (isMoving && shown[at]?.file.type === 'text/plain'));
  const size = files.reduce((sum, file) => sum + file.size, 0);
  if (shown.length === 1 && text === '' && shown[0]?.file.kind?.type === 'sticker')
    return <Sticker sticker={shown[0]} />;
  return (
    <>
      {seen.length > 0 && <Album files={seen} isWide={text !== '' || others.length > 0} onOpen={ignore} />}
      {others.length > 0 && (
        <ul
          className={filesStyles.others}
          data-voice={others.every(({ file }) => file.kind?.type === 'voice')}
        >
          {others.map((one) => (
            <li key={one.file.id}>
              {one.file.kind?.type === 'voice' ? <AudioPlayer sound={one} /> : <FileLabel file={one.file} />}
            </li>
          ))}
        </ul>
      )}
      {entry.followsUrgent && (
        <p className={styles.note} role="status">
          {t('files.followUrgent')}
        </p>
      )}
      {savable.map((file) => (
        <div key={file.clientFileId} className={styles.save}>
          <UnsentFile file={file} />
        </div>
      ))}
      {isMoving && (
        <div className={styles.progress}>
          <progress max={size} value={sentBytes} aria-label={t('files.upload')} />
          <span>
            {sentBytes < size
              ? t('files.sentOf', { sent: fileSize(sentBytes), size: fileSize(size) })
              : t('files.almostDone')}
          </span>
          <button
            type="button"
            className={styles.cancel}
            onClick={() => {
              void model.withdraw(entry);
              focusWriting();
            }}
          >
            {t('common.cancel')}
          </button>
        </div>
      )}
      {state === 'refused' && problem?.reason === 'PICTURE_UNREADABLE' && (
        <div className={styles.unchanged}>
          <Button onClick={() => void sendUnchanged(entry, session)}>{t('files.sendItUnchanged')}</Button>
        </div>
      )}
    </>
  );
});

/** The files as they will look in the message. Their order is that of the entry. */
function useWaiting({ files, clientMessageId }: OutboxEntry): readonly FileInMessage[] {
  const [shown, setShown] = useState<readonly FileInMessage[]>([]);
  // A change of the text leaves the files as they are.
  const ids = files?.map(({ clientFileId }) => clientFileId).join(' ');
  useEffect(() => {
    let isOver = false;
    void Promise.all((files ?? []).map(waitingFile)).then((found) => {
      if (isOver) return;
      setShown(found);
      rememberSent(
        clientMessageId,
        found.flatMap(({ own }) => (own ? [own] : [])),
      );
    });
    return () => {
      isOver = true;
    };
    // oxlint-disable-next-line react/exhaustive-deps
  }, [ids, clientMessageId]);
  return shown;
}

async function waitingFile(waiting: WaitingFile): Promise<FileInMessage> {
  const { clientFileId: id, name, size } = waiting;
  const content = (await contents.get(id).catch(ignore)) ?? new Blob();
  const { type } = content;
  const place = { width: 0, height: 0, ...(type.startsWith('image/') && (await sizeOf(content))) };
  const rest = { hasPreview: false, storedBytes: 0, complete: false };
  const media = { size, type, ...place };
  const kind = waitingKind(waiting);
  const file: FileInfo = { id, name, ...media, ...rest, ...(kind && fitsKind(kind, media) && { kind }) };
  return { file, conversationId: '', seq: 0, own: { id, content } };
}

async function sizeOf(content: Blob): Promise<Pick<FileInfo, 'width' | 'height'> | undefined> {
  const image = new Image();
  image.src = URL.createObjectURL(content);
  try {
    await image.decode();
    return { width: image.naturalWidth, height: image.naturalHeight };
  } catch {
    return undefined;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/** For a picture from which a server can't remove private details. */
async function sendUnchanged(
  entry: OutboxEntry,
  { outbox, client }: ReturnType<typeof useSession>['session'],
): Promise<void> {
  const { key, target, text, files = [] } = entry;
  const again = files.map(async (file): Promise<WaitingFile> => {
    const content = (await contents.get(file.clientFileId)) ?? new Blob();
    return { ...file, keepDetails: true, clientFileId: await contents.add(client.random.id(), content) };
  });
  await outbox.add({ ...extrasOf(entry), target, text, files: await Promise.all(again) });
  await outbox.drop(key);
}
