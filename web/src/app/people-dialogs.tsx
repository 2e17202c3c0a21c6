// Connects the profile card and the status dialog with features of higher layers.
import { useCallManager } from '../calls/use-call-manager.js';
import { EmojiGrid } from '../conversation/emoji/emoji-grid.js';
import { useCanVerify } from '../encryption/use-can-verify.js';
import { VerifyDialog } from '../encryption/verify-dialog.js';
import { MuteDialog } from '../notifications/mute-dialog.js';
import { ProfileCard } from '../people/card/profile-card.js';
import { closeProfileCard, type CardRequest } from '../people/open-profile-card.js';
import { closeStatusDialog } from '../people/status/open-status-dialog.js';
import { StatusDialog } from '../people/status/status-dialog.js';
import { usePeople } from '../session/session-context.js';

export function OpenProfileCard({ request }: { readonly request: CardRequest }) {
  const { phone, isEnabled, line } = useCallManager();
  const canVerify = useCanVerify(usePeople().called(request.username)?.accountId);
  const call = (withCamera: boolean) => void phone.call({ username: request.username }, withCamera);
  return (
    <ProfileCard
      request={request}
      onCall={isEnabled && !line ? call : undefined}
      MuteDialog={MuteDialog}
      VerifyDialog={VerifyDialog}
      canVerify={canVerify}
      onClose={() => closeProfileCard(request)}
    />
  );
}

export function OpenStatusDialog() {
  return <StatusDialog EmojiGrid={EmojiGrid} onClose={closeStatusDialog} />;
}
