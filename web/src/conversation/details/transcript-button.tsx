import { useEffect, useRef, useState, type SubmitEvent } from 'react';
import type { TranscriptFormat } from '../../../../src/client/transcript/formats.js';
import { transcriptDocument } from '../../../../src/client/transcript/transcript-document.js';
import type { Conversation } from '../../../../src/client/types.js';
import { fieldValue, timeOfField } from '../../../../src/platform/time/device-clock.js';
import { minute } from '../../../../src/platform/time/durations.js';
import { downloadFile } from '../../browser/download.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { TextField } from '../../ui/controls/text-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { DownloadIcon } from '../../ui/icons/icons.js';
import { Dialog } from '../../ui/layout/dialog.js';
import styles from '../../ui/styles/message-dialogs.module.css';
import ownStyles from './transcript-button.module.css';

type Props = { readonly conversation: Conversation };

const formats = [
  ['html', 'HTML'],
  ['markdown', 'Markdown'],
] as const;

/** Opens a dialog that saves a period of the conversation as a file. */
export function TranscriptButton({ conversation }: Props) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        <DownloadIcon size={18} />
        {t('transcript.title')}
      </Button>
      {open && <TranscriptDialog conversation={conversation} onClose={() => setOpen(false)} />}
    </>
  );
}

function TranscriptDialog({ conversation, onClose }: Props & { readonly onClose: () => void }) {
  const {
    session: { client },
    saved,
  } = useSession();
  const [from, setFrom] = useState(() => fieldValue(Date.now() - 24 * 60 * minute));
  const [to, setTo] = useState(() => fieldValue(Date.now() + minute));
  const [format, setFormat] = useState<TranscriptFormat>('html');
  const { busy, problem, run } = useAction();
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const [since, until] = [timeOfField(from), timeOfField(to)];
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const save = async (event: SubmitEvent) => {
    event.preventDefault();
    if (busy) return;
    running.current = new AbortController();
    const { signal } = running.current;
    const request = {
      target: { conversationId: conversation.id },
      since,
      until,
      format,
      reader: saved.username,
    };
    const name = `holdfast-transcript-${from.slice(0, 10)}.${format === 'html' ? 'html' : 'md'}`;
    try {
      if (
        await run(() => downloadFile(name, transcriptDocument(client, request, { signal }), `text/${format}`))
      )
        onClose();
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  };
  return (
    <Dialog title={t('transcript.title')} onClose={onClose}>
      <form className={ownStyles.form} onSubmit={(event) => void save(event)}>
        <TextField
          label={t('transcript.since')}
          type="datetime-local"
          required
          value={from}
          onValue={setFrom}
        />
        <TextField
          label={t('transcript.until')}
          type="datetime-local"
          required
          value={to}
          onValue={setTo}
          hint={timeZone}
          problem={since >= until ? t('transcript.order') : undefined}
        />
        <RadioGroup<TranscriptFormat>
          label={t('transcript.format')}
          value={format}
          options={formats}
          onValue={setFormat}
        />
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={styles.actions}>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy} disabled={!(since < until)}>
            {t('common.save')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
