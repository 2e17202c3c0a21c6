import { useState, useSyncExternalStore, type ReactNode } from 'react';
import { fileSize } from '../../../../src/client/files/file-name.js';
import { noImportChoices, type ImportJob } from '../../../../src/client/rules/import-job.js';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useAction } from '../../ui/feedback/use-action.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import form from '../../ui/styles/form.module.css';
import { useConfirmation } from '../../ui/layout/use-confirmation.js';
import { hasPerson } from './choices.js';
import { ExportPicker } from './export-picker.js';
import { ExportUpload } from './export-upload.js';
import { ImportPreview } from './import-preview.js';
import { Failure, ImportProgress, stepText } from './import-status.js';
import styles from './import.module.css';
import { ReportDetails, ReportTotals } from './report-view.js';
import { useImportJob } from './use-import-job.js';

type ImportFlowProps = {
  readonly onDone?: () => void;
  /** Names the button that calls `onDone`. Default: it offers to invite the imported people. */
  readonly doneLabel?: string;
};

/** Imports a Slack or Mattermost export: file, preview, progress, report. The server's job says which of them is next. */
export function ImportFlow({ onDone, doneLabel }: ImportFlowProps) {
  const session = useSession();
  const upload = ExportUpload.of(session);
  const { jobs } = upload;
  const uploading = useSyncExternalStore(upload.subscribe, upload.getSnapshot);
  const { view, problem: readProblem, refresh } = useImportJob(upload);
  const { busy, problem, run } = useAction();
  const { ask, dialog } = useConfirmation();
  const [isSending, setSending] = useState(false);
  const { job, report, choices = noImportChoices, maxBytes = 0 } = view ?? {};

  const change = async (action: () => Promise<unknown>) =>
    run(async () => {
      await action();
      await refresh();
    });
  const send = async (file: File) => {
    setSending(true);
    await upload.send(file);
    await refresh();
    setSending(false);
  };
  const discard = () => {
    upload.forget();
    void change(async () => {
      const { job: latest } = await jobs.get();
      // Never the import that another owner has started meanwhile.
      if (latest && latest.state !== 'importing') await jobs.delete(latest.id);
    });
  };
  const stop = ({ id }: ImportJob) =>
    ask({ title: t('import.stopTitle'), text: t('import.stopText'), yes: t('import.stop') }, () => {
      upload.forget();
      void change(async () => jobs.cancel(id));
    });
  const cancelButton = (
    <Button busy={busy} onClick={discard}>
      {t('common.cancel')}
    </Button>
  );

  const screen = (): ReactNode => {
    const { sending } = uploading;
    // After a repeated upload, the view shows the old job for a moment.
    const isReplaced =
      job?.state === 'interrupted' &&
      uploading.job !== undefined &&
      uploading.job.createTime > job.createTime;
    if (sending || isSending || isReplaced) {
      const { name = '', sent = 1, size = 1 } = sending ?? {};
      const amount = sending && t('import.sent', { sent: fileSize(sent), size: fileSize(size) });
      return (
        <ImportProgress
          title={t('import.uploading')}
          detail={[name, amount].filter(Boolean).join(' · ')}
          part={sent / size}
          note={t('import.keepOpen')}
        >
          {cancelButton}
        </ImportProgress>
      );
    }
    if (!view) return readProblem === '' && <PaneLoading />;
    const picker = <ExportPicker maxBytes={maxBytes} onFile={(file) => void send(file)} />;
    if (!job || (uploading.problem !== undefined && !job.hasFile && job.state === 'uploading')) return picker;
    if (job.state === 'uploading')
      return (
        <ImportProgress
          title={t('import.uploading')}
          detail={job.fileName}
          part={job.receivedBytes / job.size}
          note={t('import.otherTab')}
        >
          {cancelButton}
        </ImportProgress>
      );
    if (job.state === 'importing')
      return (
        <ImportProgress
          title={stepText(job)}
          detail={job.fileName}
          part={job.percent / 100}
          note={t('import.mayLeave')}
        >
          <Button busy={busy} onClick={() => stop(job)}>
            {t('import.stop')}
          </Button>
        </ImportProgress>
      );
    if (job.state === 'done' && report)
      return (
        <>
          <Notice look="good">{t('import.done', { program: report.program })}</Notice>
          <ReportTotals report={report} />
          <ReportDetails report={report} />
          <div className={styles.foot}>
            <div className={form.actions}>
              <Button busy={busy} onClick={discard}>
                {t('import.another')}
              </Button>
              {onDone && (
                <Button look="main" onClick={onDone}>
                  {doneLabel ?? t('import.invite')}
                </Button>
              )}
            </div>
          </div>
        </>
      );
    if (job.state === 'previewing' && !report)
      return (
        <ImportProgress
          title={stepText(job)}
          detail={job.fileName}
          part={job.percent / 100}
          note={t('import.nothingYet')}
        >
          {cancelButton}
        </ImportProgress>
      );
    const isWrongFile = job.failure === 'not_an_export' || job.failure === 'unreadable';
    if (job.hasFile && !isWrongFile && ['previewing', 'ready', 'failed'].includes(job.state))
      return (
        <ImportPreview
          key={job.id}
          job={job}
          report={report}
          busy={busy}
          saved={choices}
          onPreview={async (next) => change(async () => jobs.preview(job.id, next))}
          onStart={(next) =>
            ask(
              {
                title: t('import.startTitle'),
                text: hasPerson(session.saved.username, next, report)
                  ? t('import.startText')
                  : `${t('import.startWithoutYou')} ${t('import.startText')}`,
                yes: t('import.start'),
                harmless: true,
              },
              () => void change(async () => jobs.start(job.id, next)),
            )
          }
          onCancel={discard}
        />
      );
    return (
      <>
        {job.state === 'failed' && <Failure job={job} />}
        {job.state === 'interrupted' && (
          <Notice look="warn">
            {t('import.interrupted', { name: job.fileName, size: fileSize(job.size) })}
          </Notice>
        )}
        {job.state === 'canceled' && job.started && <Notice>{t('import.stopped')}</Notice>}
        {picker}
      </>
    );
  };

  const shownProblem = problem || (uploading.problem ?? '') || readProblem;
  return (
    <div className={styles.flow}>
      {shownProblem !== '' && <Notice look="bad">{shownProblem}</Notice>}
      {screen()}
      {dialog}
    </div>
  );
}
