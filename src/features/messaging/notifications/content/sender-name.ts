import type { Message } from '../../../../chat/context/types.js';
import type { ProfileStore } from '../../../../chat/people/profile-store.js';

/** How others see the author of a message: by the display name, or else by the username. */
export async function senderName(
  profiles: Pick<ProfileStore, 'get'>,
  { senderId, sender }: Pick<Message, 'senderId' | 'sender'>,
): Promise<string> {
  const [profile] = await profiles.get([senderId]);
  const { displayName = '' } = profile ?? {};
  return displayName === '' ? sender : displayName;
}
