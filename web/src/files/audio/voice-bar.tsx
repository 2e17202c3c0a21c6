import { useEffect, useSyncExternalStore } from 'react';
import { writerOf } from '../../model/messages/preview.js';
import { useDeletions, usePeople, useSession } from '../../session/session-context.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { focusWriting } from '../../ui/input/focus.js';
import { CloseIcon, PauseIcon, PlayIcon } from '../../ui/icons/icons.js';
import { formatRoute } from '../../navigation/route.js';
import { t } from '../../i18n/translate.js';
import { isGone } from '../transfer/file-source.js';
import { durationText } from '../../ui/time/duration-text.js';
import styles from './voice-bar.module.css';
import { heardVoice, stopHeardVoice, type VoiceOrigin, type VoicePlayback } from './voice-playback.js';

/** Shows the voice message that plays on outside of its conversation, and stops it when it may no longer be heard. */
export function VoiceBar() {
  const { model, session } = useSession();
  const { client } = session;
  const heard = useSyncExternalStore(heardVoice.subscribe, heardVoice.getSnapshot);
  const { conversationId = '', seq = 0 } = heard?.origin.message ?? {};
  const isDeleted = useDeletions().fate(conversationId, seq) !== undefined;
  useEffect(() => stopHeardVoice, [model]);
  useEffect(() => {
    if (isDeleted) stopHeardVoice();
  }, [isDeleted]);
  useEffect(() => {
    if (seq === 0) return undefined;
    const over = new AbortController();
    const check = async () => {
      const request = { target: { conversationId }, beforeSeq: seq + 1, pageSize: 1 };
      const isLost = await client
        .listMessages(request, { signal: over.signal })
        .then(({ items }) => !items.some((one) => one.seq === seq && !one.deleted), isGone);
      if (isLost && !over.signal.aborted) stopHeardVoice();
    };
    const stop = model.on((event) => {
      if (event.type === 'resync') void check();
      const isLost =
        event.type === 'messageChanged'
          ? event.message.conversationId === conversationId &&
            event.message.seq === seq &&
            event.message.deleted
          : (event.type === 'conversationLeft' ||
              (event.type === 'messageDeleted' && event.seqs.includes(seq))) &&
            event.conversationId === conversationId;
      if (isLost) stopHeardVoice();
    });
    return () => {
      over.abort();
      stop();
    };
  }, [model, client, conversationId, seq]);
  return heard && !heard.isShown ? <Bar playback={heard.playback} origin={heard.origin} /> : null;
}

function Bar({ playback, origin }: { readonly playback: VoicePlayback; readonly origin: VoiceOrigin }) {
  const { state, time, problem } = useSyncExternalStore(playback.view.subscribe, playback.view.getSnapshot);
  const who = writerOf(origin.message, useSession().saved.accountId, true, usePeople().nameOf);
  const { message, seconds } = origin;
  const [place, length] = [durationText(Math.min(time, seconds)), durationText(seconds)];
  return (
    <section className={styles.bar} aria-label={t('conversation.voiceMessage')}>
      <IconButton
        label={state === 'still' ? t('files.play') : t('files.pause')}
        onClick={() => playback.toggle(undefined, origin)}
      >
        {state === 'still' ? <PlayIcon /> : <PauseIcon />}
      </IconButton>
      <a
        href={formatRoute({
          page: 'conversation',
          id: message.conversationId,
          thread: message.threadSeq,
          at: message.seq,
        })}
        title={t('files.showInConversation')}
      >
        <bdi>{who}</bdi>{' '}
        <span role={problem === '' ? undefined : 'alert'}>{problem || t('conversation.voiceMessage')}</span>
      </a>
      <input
        type="range"
        aria-label={t('files.position')}
        aria-valuetext={t('files.sentOf', { sent: place, size: length })}
        min={0}
        max={seconds}
        step="any"
        value={time}
        onChange={({ target }) => playback.seek(Number(target.value))}
      />
      <bdi className={styles.time} dir="ltr">
        {place}
        <span> / {length}</span>
      </bdi>
      <IconButton
        label={t('files.stopPlaying')}
        onClick={() => {
          stopHeardVoice();
          focusWriting();
        }}
      >
        <CloseIcon size={18} />
      </IconButton>
    </section>
  );
}
