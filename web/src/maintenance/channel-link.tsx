import { channelTitle } from '../model/conversations/channel-name.js';
import { routeOf } from '../model/conversations/routes.js';
import { formatRoute } from '../navigation/route.js';
import { useChat } from '../session/session-context.js';
import styles from './maintenance.module.css';

type InChannel = { readonly conversationId: string; readonly channelTitle: string };

/** The title as the channel's header shows it. */
export function useChannelTitle({ conversationId, channelTitle: title }: InChannel): string {
  const found = useChat().conversations.find(({ id }) => id === conversationId);
  return found ? channelTitle(found) : title;
}

export function ChannelLink({ of }: { readonly of: InChannel }) {
  return (
    <a className={styles.link} href={formatRoute(routeOf({ conversationId: of.conversationId }))}>
      <bdi>{useChannelTitle(of)}</bdi>
    </a>
  );
}
