import { useContext, useEffect, useRef, useState } from 'react';
import type { FilePlace } from '../../../../src/client/files/file-transfer.js';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import { BotIcon } from '../../ui/icons/icons.js';
import { SessionContext, usePeople } from '../../session/session-context.js';
import styles from './avatar-picture.module.css';
import { takeAvatar } from '../transfer/file-source.js';
import { useFileClient } from '../transfer/use-file-client.js';
import { useNearViewport } from '../../ui/layout/use-near-viewport.js';

type AvatarPictureProps = {
  readonly username?: string | undefined;
  /** The picture of a group. */
  readonly place?: FilePlace | undefined;
};

/** The picture of a person or a group, if there is one, to be shown over the initial. */
export function AvatarPicture({ username, place }: AvatarPictureProps) {
  if (!useContext(SessionContext)) return null;
  return place ? <Shown {...place} /> : username !== undefined && <PersonsFace username={username} />;
}

function PersonsFace({ username }: { readonly username: string }) {
  const { accountId, picture } = usePeople().called(username) ?? {};
  if (picture === undefined && isBot(username))
    return (
      <span className={styles.bot}>
        <BotIcon />
      </span>
    );
  return picture !== undefined && <Shown fileId={picture} accountId={accountId} />;
}

function Shown({ fileId, accountId, conversationId }: FilePlace) {
  const calls = useFileClient();
  const element = useRef<HTMLImageElement>(null);
  const isNear = useNearViewport(element);
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    if (!isNear) return undefined;
    let isOver = false;
    const taken = takeAvatar(calls, { fileId, accountId, conversationId });
    // Without it, the initial remains.
    taken.url.then(
      (found) => !isOver && setUrl(found),
      () => undefined,
    );
    return () => {
      isOver = true;
      setUrl(undefined);
      taken.release();
    };
  }, [calls, isNear, fileId, accountId, conversationId]);
  return <img ref={element} className={styles.face} src={url} alt="" />;
}
