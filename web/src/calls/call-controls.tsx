import { HangUpIcon, MicrophoneIcon, MicrophoneOffIcon } from '../ui/icons/icons.js';
import { t } from '../i18n/translate.js';
import type { Line, CallManagerView } from './call-manager.js';
import { RoundButton } from './round-button.js';
import { useCallManager } from './use-call-manager.js';
import { durationText } from '../ui/time/duration-text.js';

// What the stage and the bar of a call both have.

export function MuteButton({ line: { media, sending } }: { readonly line: Line }) {
  const { muted } = sending;
  return (
    <RoundButton
      label={muted ? t('calls.unmute') : t('calls.mute')}
      look={muted ? 'lit' : 'plain'}
      onClick={() => media.setMuted(!muted)}
    >
      {muted ? <MicrophoneOffIcon /> : <MicrophoneIcon />}
    </RoundButton>
  );
}

export function HangUpButton() {
  const { phone } = useCallManager();
  return (
    <RoundButton label={t('calls.hangUp')} look="end" onClick={() => phone.hangUp()}>
      <HangUpIcon />
    </RoundButton>
  );
}

/** What the call waits for, or else its duration. The phone renders it again each second. */
export function CallStatus({ call }: Pick<CallManagerView, 'call'>) {
  const waiting = waitingText(call);
  const seconds = Math.max(0, performance.now() - (call?.startTime ?? 0)) / 1_000;
  return (
    <>
      <span role="status">{waiting}</span>
      {!waiting && <span role="timer">{durationText(seconds)}</span>}
    </>
  );
}

function waitingText(call: CallManagerView['call']): string | undefined {
  if (!call) return t('calls.starting');
  if (call.rings) return t('calls.ringing');
  if (call.peers.length === 0) return t('calls.alone');
  return call.startTime === undefined ? t('calls.connecting') : undefined;
}
