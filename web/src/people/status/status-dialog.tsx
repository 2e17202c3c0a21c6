import { useId, useState, type ComponentType, type SubmitEvent } from 'react';
import { maxStatus } from '../../../../src/client/rules/limits.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { fieldValue } from '../../../../src/platform/time/device-clock.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { TextField } from '../../ui/controls/text-field.js';
import fields from '../../ui/controls/text-field.module.css';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { Dialog } from '../../ui/layout/dialog.js';
import check from '../../ui/styles/check.module.css';
import form from '../../ui/styles/form.module.css';
import styles from './status-dialog.module.css';
import { endOf, expiries, type Expiry } from './status-expiry.js';
import { StatusField } from './status-field.js';
import { joinStatus, splitStatus } from './status-text.js';

const presets = [
  ['meeting', '📅', 'hour'],
  ['lunch', '🥪', 'halfHour'],
  ['focusing', '🎧', 'hour'],
  ['onCall', '🚨', 'week'],
  ['remote', '🏡', 'today'],
  ['sick', '🤒', 'today'],
  ['vacation', '🌴', 'never'],
] as const;

export type StatusDialogProps = {
  /** The emoji picker belongs to a higher layer. */
  readonly EmojiGrid: ComponentType<{ readonly onPick: (emoji: string) => void }>;
  readonly onClose: () => void;
};

/** Sets or clears the user's status. */
export function StatusDialog({ EmojiGrid, onClose }: StatusDialogProps) {
  const { session, saved, model } = useSession();
  const [{ status: before = '', statusExpireTime: endBefore }] = useState(() => ({
    ...model.people.of(saved.accountId),
  }));
  const [parts, setParts] = useState(() => splitStatus(before));
  const [expiry, setExpiry] = useState<Expiry>(endBefore ? 'custom' : before ? 'never' : 'today');
  const [custom, setCustom] = useState(() => fieldValue(endBefore ?? serverClock.time() + 86_400_000));
  const [pauses, setPauses] = useState(false);
  const [objection, setObjection] = useState('');
  const { busy, problem, run } = useAction();
  const id = useId();

  const save = async (status: string) => {
    const now = serverClock.time();
    const end = status === '' ? undefined : endOf(expiry, custom, now);
    const isPast = end !== undefined && (Number.isNaN(end) || end <= now);
    setObjection(isPast ? t('status.pastTime') : '');
    if (isPast) return;
    const isSaved = await run(async () => {
      const change = { status, ...(end !== undefined && { statusExpireTime: end }) };
      model.people.learn([await session.client.people.setProfile(change)]);
      if (pauses && end !== undefined) await model.quiet.update({ until: end });
    });
    if (isSaved) onClose();
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    void save(joinStatus(parts));
  };

  return (
    <Dialog title={t('status.set')} onClose={onClose}>
      <form className={form.form} onSubmit={submit} noValidate>
        <StatusField
          value={parts}
          maxLength={maxStatus - Array.from(parts.emoji).length - 1}
          EmojiGrid={EmojiGrid}
          onValue={setParts}
        />
        <div role="group" className={styles.presets} aria-label={t('status.suggestions')}>
          {presets.map(([name, emoji, usual]) => (
            <button
              key={name}
              type="button"
              className={styles.preset}
              aria-pressed={parts.text === t(`status.presets.${name}`)}
              onClick={() => {
                setParts({ emoji, text: t(`status.presets.${name}`) });
                setExpiry(usual);
              }}
            >
              <span aria-hidden="true">{emoji}</span>
              {t(`status.presets.${name}`)}{' '}
              <span className={styles.usual}>{t(`status.expiries.${usual}`)}</span>
            </button>
          ))}
        </div>
        <div className={styles.times}>
          <div className={fields.field}>
            <label className={fields.label} htmlFor={id}>
              {t('status.clearAfter')}
            </label>
            <select
              id={id}
              className={fields.input}
              value={expiry}
              onChange={({ target }) => setExpiry(target.value as Expiry)}
            >
              {expiries.map((one) => (
                <option key={one} value={one}>
                  {t(`status.expiries.${one}`)}
                </option>
              ))}
            </select>
          </div>
          {expiry === 'custom' && (
            <TextField
              label={t('status.dateAndTime')}
              type="datetime-local"
              value={custom}
              onValue={setCustom}
            />
          )}
        </div>
        <label className={check.check}>
          <input
            type="checkbox"
            checked={pauses && expiry !== 'never'}
            disabled={expiry === 'never'}
            onChange={({ target }) => setPauses(target.checked)}
          />
          {t('status.pause')}
        </label>
        {(objection || problem) !== '' && <Notice look="bad">{objection || problem}</Notice>}
        <div className={form.actions}>
          {before !== '' && (
            <Button className={styles.clear} disabled={busy} onClick={() => void save('')}>
              {t('status.clear')}
            </Button>
          )}
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy} disabled={before === '' && joinStatus(parts) === ''}>
            {t('common.save')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
