import { useEffect, useState, type ReactNode, type SubmitEvent } from 'react';
import { scheduleLimits, type Schedule } from '../../../../../src/model/content/on-call.js';
import { askBeforeLeaving } from '../../../browser/ask-before-leaving.js';
import { t } from '../../../i18n/translate.js';
import { go } from '../../../navigation/route.js';
import { Button } from '../../../ui/controls/button.js';
import { IconButton } from '../../../ui/controls/icon-button.js';
import { TextField } from '../../../ui/controls/text-field.js';
import { ZoneField } from '../../../ui/controls/zone-field.js';
import { Notice } from '../../../ui/feedback/notice.js';
import { showToast } from '../../../ui/feedback/toast.js';
import { useAction } from '../../../ui/feedback/use-action.js';
import { ChevronUpIcon, TrashIcon } from '../../../ui/icons/icons.js';
import { forNames } from '../../../ui/input/typing.js';
import form from '../../../ui/styles/form.module.css';
import parts from '../shifts/parts.module.css';
import { fullTime } from '../shifts/shift-text.js';
import { useMinute } from '../../../ui/time/use-minute.js';
import { useOnCall } from '../shifts/use-on-call.js';
import styles from './editor.module.css';
import { LayerDates, LayerFields, Option } from './layer-fields.js';
import { PeopleList } from './people-list.js';
import {
  draftOf,
  editOf,
  effectiveTimeOf,
  moved,
  newLayer,
  type LayerDraft,
  type ScheduleDraft,
} from './schedule-draft.js';
import { SchedulePreview } from './schedule-preview.js';
import { TimingFields } from './timing-fields.js';

type ScheduleEditorProps = {
  readonly draft: ScheduleDraft;
  /** The schedule as it is now. Undefined for a new one. */
  readonly saved?: Schedule;
  /** Without a draft, it closes the editor. */
  readonly onDraft: (draft?: ScheduleDraft) => void;
};

/** As a `ref`, it focuses an element when it appears. */
export function focusOnce(element: HTMLElement | null): void {
  element?.focus();
}

/** Creates or edits a schedule, beside a preview of its shifts. */
export function ScheduleEditor({ draft, saved, onDraft }: ScheduleEditorProps) {
  const client = useOnCall();
  const now = useMinute();
  const edit = editOf(draft, saved, now);
  const wanted = effectiveTimeOf(draft, saved) ?? now;
  const time = wanted > now ? wanted : now;
  const [only] = draft.layers.length === 1 ? draft.layers : [];
  const { busy, problem, run } = useAction();
  const [isChanged, setChanged] = useState(false);
  useEffect(() => (isChanged ? askBeforeLeaving() : undefined), [isChanged]);
  const change = (part: Partial<ScheduleDraft>) => {
    setChanged(true);
    onDraft({ ...draft, ...part });
  };
  const isOutdated = saved !== undefined && saved.version !== draft.version && !busy;
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    if (!edit) return;
    const { settings, effectiveTime } = edit;
    void run(async () => {
      // The user has been told of a newer version, and of a planned change.
      const { schedule } = await (saved
        ? client.update(settings, saved.version, { effectiveTime, replacesPlanned: true })
        : client.create(settings));
      const { name, planned } = schedule;
      onDraft();
      showToast({
        text: planned
          ? t('schedules.planned.from', { time: fullTime(planned.effectiveTime) })
          : t('schedules.editor.saved', { name }),
      });
      go({ page: 'on-call', part: 'schedules', name });
    });
  };
  return (
    <form className={styles.editor} onSubmit={save}>
      <div className={styles.columns}>
        <div className={styles.fields}>
          <h2 ref={focusOnce} tabIndex={-1} className={styles.title}>
            {saved ? t('schedules.editor.editTitle', { name: saved.name }) : t('schedules.new')}
          </h2>
          {!saved && (
            <TextField
              label={t('common.name')}
              {...forNames}
              required
              placeholder="primary"
              hint={t('schedules.editor.nameHint', {
                name: draft.name.trim().replace(/^@/, '').toLowerCase() || 'primary',
              })}
              value={draft.name}
              onValue={(name) => change({ name })}
            />
          )}
          <Layers draft={draft} time={time} teams={saved?.teams ?? []} onChange={change} />
          <ZoneField
            hint={t('schedules.editor.zoneHint')}
            value={draft.timeZone}
            onValue={(timeZone) => change({ timeZone })}
          />
          <More title={t('groups.moreOptions')} opensFor={only}>
            {only && (
              <LayerDates layer={only} onChange={(part) => change({ layers: [{ ...only, ...part }] })} />
            )}
            <AddLayer draft={draft} onChange={change} />
            <PeopleList
              label={t('schedules.editor.owners')}
              hint={t('schedules.editor.ownersHint')}
              people={draft.owners}
              onPeople={(owners) => change({ owners })}
            />
          </More>
        </div>
        <div className={styles.preview}>
          {saved && (
            <div className={styles.timing}>
              <TimingFields draft={draft} saved={saved} onChange={change} />
            </div>
          )}
          <SchedulePreview edit={edit} saved={saved} />
        </div>
      </div>
      <div className={styles.footer}>
        {isOutdated && (
          <div role="alert" className={parts.warning}>
            <p>{t('schedules.editor.outdated')}</p>
            <Button onClick={() => onDraft(draftOf(saved))}>{t('schedules.editor.loadTheirs')}</Button>
          </div>
        )}
        {problem !== '' && <Notice look="bad">{problem}</Notice>}
        <div className={form.actions}>
          {edit?.effectiveTime !== undefined && (
            <p className={styles.effect}>
              {t('schedules.editor.takesEffect', { time: fullTime(edit.effectiveTime) })}
            </p>
          )}
          <Button onClick={() => onDraft()}>{t('common.cancel')}</Button>
          <Button type="submit" look="main" busy={busy}>
            {t(
              isOutdated ? 'schedules.editor.saveAnyway' : saved ? 'common.save' : 'schedules.editor.create',
            )}
          </Button>
        </div>
      </div>
    </form>
  );
}

type MoreProps = {
  readonly title: string;
  /** If this layer has dates, the fields are visible from the start. */
  readonly opensFor: LayerDraft | undefined;
  readonly children: ReactNode;
};

function More({ title, opensFor, children }: MoreProps) {
  const [isOpen] = useState([opensFor?.begins, opensFor?.ends].some(Boolean));
  return (
    <details className={styles.more} open={isOpen}>
      <summary>{title}</summary>
      <div className={styles.fields}>{children}</div>
    </details>
  );
}

type LayersProps = {
  readonly draft: ScheduleDraft;
  readonly onChange: (change: Partial<ScheduleDraft>) => void;
};

/** A single layer has no heading, so that a simple schedule needs no such word. */
function Layers({
  draft: { layers, timeZone },
  time,
  teams,
  onChange,
}: LayersProps & { readonly time: number; readonly teams: readonly string[] }) {
  return layers.map((layer, at) => {
    const name = t('schedules.editor.layer', { count: at + 1 });
    const hasHeading = layers.length > 1;
    const change = (part: Partial<LayerDraft>) =>
      onChange({ layers: layers.with(at, { ...layer, ...part }) });
    return (
      <div
        key={layer.key}
        className={hasHeading ? styles.layer : styles.fields}
        {...(hasHeading && { role: 'group', 'aria-label': name })}
      >
        {hasHeading && (
          <div className={parts.head}>
            <div className={parts.titles}>
              <h3 className={parts.name}>{name}</h3>
              {at > 0 && !layer.isAlongside && (
                <p className={parts.note}>{t('schedules.editor.layerNote')}</p>
              )}
            </div>
            {at > 0 && (
              <IconButton
                label={t('schedules.editor.moveUp', { name })}
                onClick={() => onChange({ layers: moved(layers, at, -1) })}
              >
                <ChevronUpIcon size={18} />
              </IconButton>
            )}
            <IconButton
              label={t('schedules.editor.remove', { name })}
              onClick={() => onChange({ layers: layers.toSpliced(at, 1) })}
            >
              <TrashIcon size={18} />
            </IconButton>
          </div>
        )}
        <LayerFields layer={layer} timeZone={timeZone} time={time} teams={teams} onChange={change} />
        {at > 0 && (
          <Option
            label={t('schedules.editor.alongside')}
            hint={t('schedules.editor.alongsideHint')}
            isOn={layer.isAlongside}
            onChange={(isAlongside) => change({ isAlongside })}
          />
        )}
        {hasHeading && (
          <More title={t('schedules.editor.dates')} opensFor={layer}>
            <LayerDates layer={layer} onChange={change} />
          </More>
        )}
      </div>
    );
  });
}

function AddLayer({ draft: { layers }, onChange }: LayersProps) {
  const add = () => {
    const layer = newLayer(Math.max(...layers.map(({ key }) => key)) + 1);
    // Around the clock, it would hide all layers above it.
    onChange({ layers: [...layers, { ...layer, hours: 'weekends' }] });
  };
  return (
    <div className={parts.head}>
      <Button disabled={layers.length >= scheduleLimits.maxLayers} onClick={add}>
        {t('schedules.editor.addLayer')}
      </Button>
      <p className={parts.note}>{t('schedules.editor.layerHint')}</p>
    </div>
  );
}
