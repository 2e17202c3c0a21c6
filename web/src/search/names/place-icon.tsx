import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { EncryptedMark } from '../../model/conversations/encrypted-mark.js';
import { Avatar } from '../../people/avatar.js';
import { PresenceDot } from '../../people/presence-dot.js';
import { usePeople } from '../../session/session-context.js';
import { HashIcon, LockIcon } from '../../ui/icons/icons.js';
import type { Place } from './places.js';

/** A person's presence appears in the corner of the nearest positioned parent. */
export function PlaceIcon({ place }: { readonly place: Place }) {
  const people = usePeople();
  if (place.kind === 'group' && isEncrypted(place.key)) return <EncryptedMark id={place.key} size={16} />;
  if (place.kind === 'group') return place.isPrivate ? <LockIcon size={16} /> : <HashIcon size={16} />;
  const { username } = place;
  return (
    <>
      <Avatar name={people.plainName(username)} of={username} size="tiny" />
      <PresenceDot accountId={people.called(username)?.accountId ?? ''} />
    </>
  );
}
