import type { ChatClient } from '../../../src/client/chat-client.js';
import { normalLevel, notificationLevel } from '../../../src/client/notifications/notification-level.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import type { Conversation, Time } from '../../../src/client/types.js';
import { isEncryptedDirect } from '../../../src/model/content/encryption.js';
import { t } from '../i18n/translate.js';
import { isMuted } from '../model/conversations/listed.js';
import { attempt } from '../ui/feedback/attempt.js';
import type { MuteTime } from './mute-times.js';

/** Muted groups still notify of mentions, unless mentions were already the only notifications. */
export function mutedLevel(conversation: Conversation, now: Time): 'mentions' | 'none' {
  const current = notificationLevel(conversation, now);
  const usual = isMuted(conversation, now) ? normalLevel(conversation) : current;
  return conversation.group && !isEncryptedDirect(conversation.id) && usual === 'all' && current !== 'none'
    ? 'mentions'
    : 'none';
}

/** Shows the outcome in a toast. `time`: missing for no end. */
export function muteConversation(client: ChatClient, conversation: Conversation, time?: MuteTime): void {
  const now = serverClock.time();
  const level = mutedLevel(conversation, now);
  const until = time?.length !== undefined && { until: now + time.length };
  const muted =
    time?.length === undefined ? t('menus.mutedAlways') : t('menus.mutedFor', { time: time.label });
  const done = level === 'none' ? muted : t('menus.mentionsNotify', { muted });
  void attempt(client.setNotifications(conversation.id, { level, ...until }), done);
}

export function unmuteConversation(client: ChatClient, id: string): void {
  void attempt(client.setNotifications(id, undefined), t('menus.notMuted'));
}
