import { useRef, useState } from 'react';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import type { FileInMessage } from '../transfer/file-source.js';
import { durationText } from '../../ui/time/duration-text.js';
import { usePlayedFile } from '../audio/use-played-file.js';
import styles from './video-frame.module.css';

/** Bytes up to which an encrypted video is downloaded for its first frame, because it can only be decrypted whole. */
const maxEncryptedBytes = 3_000_000;

/** The beginning of a video, and how long it is. Only a small part of the file is loaded. */
export function VideoFrame({ video, isNear }: { readonly video: FileInMessage; readonly isNear: boolean }) {
  const element = useRef<HTMLVideoElement>(null);
  const [duration, setDuration] = useState(0);
  const isCheap = !isEncrypted(video.conversationId) || video.file.size <= maxEncryptedBytes;
  const { url, problem, onError } = usePlayedFile(video, element, isNear && isCheap);
  if (url === undefined || !isNear || problem !== '') return null;
  return (
    <>
      <video
        ref={element}
        className={styles.frame}
        // Some browsers show nothing of a video before its beginning is over.
        src={`${url}#t=0.1`}
        preload="metadata"
        muted
        playsInline
        tabIndex={-1}
        aria-hidden="true"
        onLoadedMetadata={({ currentTarget }) => setDuration(currentTarget.duration)}
        onError={onError}
      />
      {Number.isFinite(duration) && duration > 0 && (
        <span className={styles.duration}>{durationText(duration)}</span>
      )}
    </>
  );
}
