import { useEffect, useEffectEvent, useState } from 'react';
import {
  noImportChoices,
  type ImportChoices,
  type ImportJob,
  type ImportJobReport,
} from '../../../../src/client/rules/import-job.js';
import { t } from '../../i18n/translate.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { Section } from '../../ui/layout/section.js';
import form from '../../ui/styles/form.module.css';
import { ChannelChoices } from './channel-choices.js';
import { isComplete, needsChoice, withSuggestions } from './choices.js';
import { ImportOptions } from './import-options.js';
import { Failure } from './import-status.js';
import styles from './import.module.css';
import { PeopleChoices } from './people-choices.js';
import { ReportDetails, ReportTotals } from './report-view.js';

type ImportPreviewProps = {
  readonly job: ImportJob;
  /** Undefined if the first preview has failed. */
  readonly report: ImportJobReport | undefined;
  readonly saved: ImportChoices;
  readonly busy: boolean;
  /** Resolves to false if the choices weren't saved. */
  readonly onPreview: (choices: ImportChoices) => Promise<boolean>;
  readonly onStart: (choices: ImportChoices) => void;
  readonly onCancel: () => void;
};

/** Milliseconds without a change after which the preview is updated. */
const typingPause = 600;

/** Shows what would be imported, and asks for the choices. The import starts only with choices that the preview reflects. */
export function ImportPreview({
  job,
  report,
  saved,
  busy,
  onPreview,
  onStart,
  onCancel,
}: ImportPreviewProps) {
  const [choices, setChoices] = useState(() => withSuggestions(saved, report));
  const [sent, setSent] = useState(saved);
  const [isUnsaved, setUnsaved] = useState(false);
  const isChanged = choices !== sent;
  const isWorking = busy || job.state === 'previewing';
  const isValid = isComplete(choices);
  const update = async () => {
    setSent(choices);
    setUnsaved(!(await onPreview(choices)));
  };
  const updateLater = useEffectEvent(update);
  useEffect(() => {
    if (!isChanged || isWorking || !isValid) return undefined;
    const timer = setTimeout(() => void updateLater(), typingPause);
    return () => clearTimeout(timer);
  }, [choices, isChanged, isWorking, isValid]);

  const hasFailed = job.state === 'failed';
  const decided = new Set(choices.people.map(({ key }) => key));
  const undecided = report?.people.filter((one) => needsChoice(one) && !decided.has(one.key)).length ?? 0;
  const isUpdating = isValid && (isChanged || isWorking);
  const mustRetry = (hasFailed || isUnsaved) && !isUpdating;
  const status = () => {
    if (undecided > 0) return t('import.undecided', { count: undecided });
    if (!isValid) return t('import.invalidName');
    return isUpdating ? t('import.updating') : '';
  };
  const shared = report && { report, choices, onChoices: setChoices };
  return (
    <>
      {job.started && !hasFailed && <Notice>{t('import.safeToRepeat')}</Notice>}
      {shared && (
        <>
          <Section
            title={t('import.previewOf', { program: shared.report.program })}
            lead={`${job.fileName} · ${t('import.nothingYet')}`}
          >
            <ReportTotals report={shared.report} />
          </Section>
          <PeopleChoices {...shared} />
          <ChannelChoices {...shared} />
        </>
      )}
      <ImportOptions report={report} choices={choices} onChoices={setChoices} />
      {report && <ReportDetails report={report} />}
      <div className={styles.foot}>
        {hasFailed && <Failure job={job} />}
        <div className={styles.split}>
          <p role="status" className={styles.note}>
            {status()}
          </p>
          <div className={form.actions}>
            <Button onClick={onCancel}>{t('common.cancel')}</Button>
            {job.failure === 'choices' && (
              <Button onClick={() => setChoices({ ...noImportChoices })}>{t('import.reset')}</Button>
            )}
            {mustRetry ? (
              <Button look="main" disabled={!isValid} onClick={() => void update()}>
                {t('common.tryAgain')}
              </Button>
            ) : (
              <Button
                look="main"
                busy={isUpdating}
                disabled={undecided > 0 || !isValid}
                onClick={() => onStart(choices)}
              >
                {t('import.start')}
              </Button>
            )}
          </div>
        </div>
      </div>
    </>
  );
}
