import { isEncryptedFile } from '../../../../src/client/files/file-client.js';
import { t } from '../../i18n/translate.js';
import { useCallback, useEffect, useRef, useState, type RefObject } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { loadWhole, type FileInMessage } from '../transfer/file-source.js';
import { useBlobUrl } from '../transfer/use-blob-url.js';
import { useFileClient } from '../transfer/use-file-client.js';

export type PlayedFile = {
  /** For the `src` of the element. Undefined until there is a link. */
  readonly url: string | undefined;
  /** Why it can't be played. Empty if it can. */
  readonly problem: string;
  /** For the element's `error` event: renews the link, and goes on at the same place. */
  readonly onError: () => void;
};

/**
 * Lets a video or audio element play a file through a link. Such a link ends after some minutes, and works on one node
 * only. `isWanted`: whether the link is needed yet. An encrypted file has no link, and is downloaded whole.
 */
export function usePlayedFile(
  file: FileInMessage,
  element: RefObject<HTMLMediaElement | null>,
  isWanted: boolean,
): PlayedFile {
  const calls = useFileClient();
  const [url, setUrl] = useState<string>();
  const [content, setContent] = useState<Blob>();
  const decryptedUrl = useBlobUrl(content);
  const [problem, setProblem] = useState('');
  /** The place at which the last link failed. */
  const failedAt = useRef(-1);
  const { conversationId, seq } = file;
  const fileId = file.file.id;

  const encrypted = isEncryptedFile({ fileId, conversationId, seq });
  const link = useCallback(async () => {
    try {
      const place = { fileId, conversationId, seq };
      setUrl((await calls.link(place)).url);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      setProblem(error.message);
    }
  }, [calls, fileId, conversationId, seq]);

  useEffect(() => {
    if (isWanted && !encrypted) void link();
  }, [link, isWanted, encrypted]);
  useEffect(() => {
    if (!isWanted || !encrypted) return undefined;
    const stop = new AbortController();
    loadWhole(calls, file, stop.signal).then(setContent, (error: unknown) => {
      if (stop.signal.aborted) return;
      if (!(error instanceof ClientError)) throw error;
      setProblem(error.message);
    });
    return () => {
      stop.abort();
      setContent(undefined);
    };
    // The file of an id never changes.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [calls, fileId, isWanted, encrypted]);

  const onError = () => {
    const { current } = element;
    if (!current) return;
    const { currentTime, paused } = current;
    if (encrypted || currentTime === failedAt.current) {
      setProblem(t('files.unplayable'));
      return;
    }
    failedAt.current = currentTime;
    const goOn = () => {
      current.currentTime = currentTime;
      if (!paused) void current.play().catch(() => undefined);
    };
    current.addEventListener('loadedmetadata', goOn, { once: true });
    void link();
  };
  return { url: encrypted ? decryptedUrl : url, problem, onError };
}

/** Only one file is heard at a time. Call this when one begins, and without an element when a recording begins. */
export function silenceOthers(element: HTMLMediaElement | undefined): void {
  for (const other of document.querySelectorAll<HTMLMediaElement>('audio, video')) {
    // What plays a stream belongs to a call, and has no button that would start it again.
    if (other !== element && !other.srcObject) other.pause();
  }
}
