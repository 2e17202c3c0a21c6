import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import type { MarkupNode } from '../../../../src/client/markup/markup-node.js';
import { PreviewClient } from '../../../../src/client/rpc/preview-client.js';
import type { Message } from '../../../../src/client/types.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { useShowsPreviews } from './preview-setting.js';
import { useBlocked, useSession } from '../../session/session-context.js';
import { LinkCard } from './link-card.js';
import { LinkPreviews } from './link-previews.js';
import { previewedLink, type PreviewedLink } from './previewed-link.js';

const ofClients = new WeakMap<ChatClient, LinkPreviews>();

export function previewsOf(client: ChatClient): LinkPreviews {
  const previews = ofClients.get(client) ?? new LinkPreviews(PreviewClient.of(client), client.clock);
  ofClients.set(client, previews);
  return previews;
}

type MessageLinkPreviewProps = { readonly message: Message; readonly nodes: readonly MarkupNode[] };

/** Below the text of a message: the preview of its first link, if there is one and the reader wants it. */
export function MessageLinkPreview({ message, nodes }: MessageLinkPreviewProps) {
  const { client } = useSession().session;
  const link = useMemo(() => previewedLink(nodes, [location.origin, ...client.servers]), [nodes, client]);
  const isBlocked = useBlocked().has(message.senderId);
  const isOn = useShowsPreviews();
  if (!link || isBlocked || !isOn || isEncrypted(message.conversationId)) return null;
  return <Preview key={link.page} link={link} message={message} previews={previewsOf(client)} />;
}

type PreviewProps = {
  readonly link: PreviewedLink;
  readonly message: Message;
  readonly previews: LinkPreviews;
};

function Preview({ link, message: { conversationId }, previews }: PreviewProps) {
  const url = link.page;
  const [answer, setAnswer] = useState(() => previews.known({ conversationId, url }));
  const place = useRef<HTMLElement>(null);
  /** The row of the message, if it had to wait for the answer. */
  const waiting = useRef<Element>(undefined);

  useEffect(() => {
    const row = place.current?.closest('[data-row]');
    if (!row) return;
    waiting.current = row;
    let giveUp: (() => void) | undefined;
    const observer = new IntersectionObserver(
      (entries) => {
        giveUp?.();
        if (entries.at(-1)?.isIntersecting) giveUp = previews.want({ conversationId, url }, setAnswer);
      },
      // A screen ahead, so that most cards are there before their messages are seen.
      { root: row.parentElement?.parentElement ?? null, rootMargin: '100% 0px' },
    );
    observer.observe(row);
    return () => {
      observer.disconnect();
      giveUp?.();
    };
  }, [answer, previews, conversationId, url]);

  // `ScrollAnchor` has to know before the next scroll event, which it would take for the reader's own move.
  useLayoutEffect(() => {
    if (answer) waiting.current?.dispatchEvent(new Event('resize', { bubbles: true }));
  }, [answer]);

  if (answer === undefined) return <span ref={place} hidden data-grows />;
  return answer && <LinkCard link={link} preview={answer} />;
}
