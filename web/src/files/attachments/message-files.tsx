import { memo, useMemo } from 'react';
import type { Message } from '../../../../src/client/types.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { Sticker } from './sticker.js';
import { soleKind } from '../../../../src/model/content/sole-kind.js';
import { Album } from './album.js';
import { isSeen, kindOf } from '../file-types/file-kind.js';
import { FileRow } from '../viewer/file-row.js';
import { filesOf } from './files-of-message.js';
import styles from './message-files.module.css';
import { AudioPlayer } from '../audio/audio-player.js';

type MessageFilesProps = {
  readonly message: Message;
  readonly actions: Pick<RowActions, 'open'>;
};

/** The files of a message, above its text: pictures and videos beside each other, then the others. */
export const MessageFiles = memo(function MessageFiles({ message, actions }: MessageFilesProps) {
  const files = useMemo(() => filesOf(message), [message]);
  if (files[0] && soleKind(message)?.type === 'sticker') return <Sticker sticker={files[0]} />;
  const seen = files.filter(({ file }) => isSeen(file));
  const others = files.filter(({ file }) => !isSeen(file));
  const open = (fileId: string) => actions.open({ kind: 'files', message, fileId });
  return (
    <>
      {seen.length > 0 && (
        <Album files={seen} isWide={others.length > 0 || message.withoutText !== true} onOpen={open} />
      )}
      {others.length > 0 && (
        <ul className={styles.others} data-voice={others.every(({ file }) => file.kind?.type === 'voice')}>
          {others.map((one) => (
            <li key={one.file.id}>
              {kindOf(one.file) === 'sound' ? (
                <AudioPlayer sound={one} message={message} />
              ) : (
                <FileRow row={one} onOpen={open} />
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  );
});
