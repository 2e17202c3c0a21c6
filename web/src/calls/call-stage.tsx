import { useLayoutEffect, useRef, useState } from 'react';
import {
  AddPersonIcon,
  CameraIcon,
  CameraOffIcon,
  FullScreenIcon,
  MessageIcon,
  ScreenIcon,
  SettingsIcon,
} from '../ui/icons/icons.js';
import { usePeople, useSession } from '../session/session-context.js';
import { classes } from '../ui/styles/classes.js';
import { focusIfLost } from '../ui/input/focus.js';
import { Notice } from '../ui/feedback/notice.js';
import { usePhone } from '../browser/use-media.js';
import { t } from '../i18n/translate.js';
import { CallStatus, HangUpButton, MuteButton } from './call-controls.js';
import styles from './call-stage.module.css';
import { CallTile } from './call-tile.js';
import { DeviceChoice } from './device-choice.js';
import type { Source } from './media/local-media.js';
import type { Line } from './call-manager.js';
import { RingDialog } from './ring-dialog.js';
import { RoundButton } from './round-button.js';
import { useMaximized } from './use-maximized.js';
import { useCallManager } from './use-call-manager.js';

/** The own call, above the messages of its conversation. On phones, one with pictures covers them. */
export function CallStage({ line }: { readonly line: Line }) {
  const { phone, call } = useCallManager();
  const { saved } = useSession();
  const people = usePeople();
  const stage = useRef<HTMLElement>(null);
  const [isChoosing, setIsChoosing] = useState(false);
  const [isRinging, setIsRinging] = useState(false);
  useLayoutEffect(() => {
    phone.setStaged(true);
    // The button that has started the call disappears.
    if (!document.activeElement?.closest('textarea, input, [data-writing]')) stage.current?.focus();
    return () => {
      phone.setStaged(false);
      setTimeout(focusIfLost);
    };
  }, [phone]);

  const { media, sending, tracks, target } = line;
  const peers = call?.peers ?? [];
  const called = call?.rings ? phone.find(target)?.title : undefined;
  const invites = call?.invites ?? [];
  const count = peers.length + invites.length + (called ? 2 : 1);
  const hasPictures = sending.video === 'camera' || peers.some(({ video }) => video !== 'none');
  const mayFill = usePhone() && hasPictures;
  const [fills, setFills] = useMaximized(stage, media, phone.find(target)?.id, mayFill);
  const unreachable = peers.find(({ state }) => state === 'unreachable');
  const toggle = (source: Source) =>
    sending.video === source ? media.stop(source) : void media.start(source);
  const toggleFullScreen = () => {
    const change = document.fullscreenElement
      ? document.exitFullscreen()
      : stage.current?.requestFullscreen();
    change?.catch(() => undefined);
  };
  const toggleFilling = () => {
    // A phone may have been turned upright in full screen.
    if (document.fullscreenElement) toggleFullScreen();
    setFills(!fills);
  };
  return (
    <section
      ref={stage}
      tabIndex={-1}
      aria-label={t('calls.call')}
      className={classes(styles.stage, (hasPictures || count > 4) && styles.tall, fills && styles.filling)}
    >
      <ul className={styles.tiles} data-count={count} aria-label={t('calls.people')}>
        {called && <CallTile username={called} tracks={undefined} muted={false} video="none" />}
        {peers.map(({ key, username, connection, muted, video, state }) => (
          <CallTile
            key={key}
            username={username}
            muted={muted}
            video={video}
            state={state}
            tracks={connection?.received}
          />
        ))}
        {invites.map(({ username, state }) => (
          <CallTile
            key={username}
            username={username}
            invite={state}
            tracks={undefined}
            muted={false}
            video="none"
          />
        ))}
        <CallTile username={saved.username} tracks={tracks} {...sending} isOwn />
      </ul>
      {unreachable && (
        <Notice look="warn">{t('calls.needsRelay', { name: people.nameOf(unreachable.username) })}</Notice>
      )}
      {isChoosing && <DeviceChoice line={line} />}
      {isRinging && call && <RingDialog call={call} onClose={() => setIsRinging(false)} />}
      <div className={styles.foot}>
        <p className={styles.status}>
          <CallStatus call={call} />
        </p>
        <div className={styles.buttons}>
          <MuteButton line={line} />
          <RoundButton
            label={sending.video === 'camera' ? t('calls.cameraOff') : t('calls.cameraOn')}
            look={sending.video === 'camera' ? 'lit' : 'plain'}
            onClick={() => toggle('camera')}
          >
            {sending.video === 'camera' ? <CameraIcon /> : <CameraOffIcon />}
          </RoundButton>
          {'getDisplayMedia' in navigator.mediaDevices && (
            <RoundButton
              label={sending.video === 'screen' ? t('calls.stopSharing') : t('calls.share')}
              look={sending.video === 'screen' ? 'lit' : 'plain'}
              onClick={() => toggle('screen')}
            >
              <ScreenIcon />
            </RoundButton>
          )}
          {phone.find(target)?.group && (
            <RoundButton
              label={t('calls.ringPeople')}
              aria-haspopup="dialog"
              disabled={!call}
              onClick={() => {
                // The dialog is outside of the stage.
                if (document.fullscreenElement) toggleFullScreen();
                setIsRinging(true);
              }}
            >
              <AddPersonIcon />
            </RoundButton>
          )}
          <RoundButton
            label={t('calls.devices')}
            look={isChoosing ? 'lit' : 'plain'}
            aria-expanded={isChoosing}
            onClick={() => setIsChoosing(!isChoosing)}
          >
            <SettingsIcon />
          </RoundButton>
          {mayFill && (
            <RoundButton
              label={fills ? t('calls.showMessages') : t('calls.fullScreen')}
              onClick={toggleFilling}
            >
              {fills ? <MessageIcon /> : <FullScreenIcon />}
            </RoundButton>
          )}
          {!mayFill && document.fullscreenEnabled && (
            <RoundButton label={t('calls.fullScreen')} onClick={toggleFullScreen}>
              <FullScreenIcon />
            </RoundButton>
          )}
          <HangUpButton />
        </div>
      </div>
    </section>
  );
}
