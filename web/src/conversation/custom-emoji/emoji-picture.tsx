import { useContext, useEffect, useMemo, useRef, useState } from 'react';
import { nameInShortcode, splitShortcodes } from '../../../../src/client/rpc/emoji-client.js';
import { takeEmoji } from '../../files/transfer/file-source.js';
import { useFileClient } from '../../files/transfer/use-file-client.js';
import { SessionContext } from '../../session/session-context.js';
import { useNearViewport } from '../../ui/layout/use-near-viewport.js';
import { useCustomEmoji } from './use-custom-emoji.js';
import styles from './emoji-picture.module.css';

/** A text in which the service's emoji are pictures. Unknown names stay as they were typed. */
export function TextWithEmoji({ text }: { readonly text: string }) {
  const hasSession = useContext(SessionContext) !== undefined;
  if (!hasSession || !text.includes(':')) return text;
  return splitShortcodes(text).map((part, at) =>
    nameInShortcode(part) === undefined ? part : <EmojiPicture key={at} shortcode={part} />,
  );
}

/** The picture for `:name:`, or that text if there is none. */
export function EmojiPicture({ shortcode }: { readonly shortcode: string }) {
  const { items } = useCustomEmoji();
  const name = nameInShortcode(shortcode);
  const fileId = useMemo(() => items?.find((one) => one.name === name)?.fileId, [items, name]);
  return fileId === undefined ? shortcode : <Picture key={fileId} fileId={fileId} shortcode={shortcode} />;
}

function Picture({ fileId, shortcode }: { readonly fileId: string; readonly shortcode: string }) {
  const files = useFileClient();
  const element = useRef<HTMLSpanElement>(null);
  const isNear = useNearViewport(element);
  const [url, setUrl] = useState<string>();
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    if (!isNear) return undefined;
    let isOver = false;
    const taken = takeEmoji(files, fileId);
    taken.url.then(
      (found) => !isOver && setUrl(found),
      () => !isOver && setFailed(true),
    );
    return () => {
      isOver = true;
      setUrl(undefined);
      setFailed(false);
      taken.release();
    };
  }, [files, isNear, fileId]);
  return (
    <span
      ref={element}
      className={hasFailed ? undefined : styles.picture}
      role="img"
      aria-label={shortcode}
      title={shortcode}
    >
      {/* Copying takes the hidden text. */}
      <span hidden={!hasFailed}>{shortcode}</span>
      {url !== undefined && !hasFailed && <img src={url} alt="" onError={() => setFailed(true)} />}
    </span>
  );
}
