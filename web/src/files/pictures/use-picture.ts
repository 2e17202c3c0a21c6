import { useEffect, useState } from 'react';
import type { PreviewSize } from '../../../../src/client/files/file-transfer.js';
import { hasNoPreview, isGone, takePicture, type FileInMessage } from '../transfer/file-source.js';
import { useFileClient } from '../transfer/use-file-client.js';

export type PictureState = {
  /** Undefined until it is loaded. */
  readonly url?: string;
  /** gone: nobody can load it any more. unreadable: the server cannot make a preview. missing: no answer. */
  readonly problem?: 'gone' | 'unreadable' | 'missing';
};

/** Milliseconds until a picture is tried again. A server with a full disk can make its preview later. */
const pauses = { missing: 10_000, unreadable: 120_000 };

/** Loads a picture while `isWanted` is true. */
export function usePicture(
  picture: FileInMessage,
  preview: PreviewSize | undefined,
  isWanted: boolean,
): PictureState {
  const calls = useFileClient();
  const [state, setState] = useState<PictureState & { readonly key?: string }>({});
  const [tries, setTries] = useState(0);
  const { file, conversationId, seq, own } = picture;
  const key = `${file.id} ${preview ?? ''}`;
  useEffect(() => {
    if (!isWanted) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isOver = false;
    const taken = takePicture(calls, { file, conversationId, seq, own }, preview);
    taken.url.then(
      (url) => !isOver && setState({ url, key }),
      (error: unknown) => {
        if (isOver) return;
        const problem = problemOf(error);
        setState({ problem, key });
        if (problem !== 'gone') timer = setTimeout(() => setTries(tries + 1), pauses[problem]);
      },
    );
    return () => {
      isOver = true;
      clearTimeout(timer);
      setState({});
      taken.release();
    };
    // The file of an id never changes.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [calls, key, conversationId, seq, own, isWanted, tries]);
  return state.key === key ? state : {};
}

function problemOf(error: unknown): NonNullable<PictureState['problem']> {
  if (isGone(error)) return 'gone';
  return hasNoPreview(error) ? 'unreadable' : 'missing';
}
