import { useMemo, type ComponentType, type ReactNode } from 'react';
import { reviewOf } from '../../../src/client/incidents/review.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import { downloadFile } from '../browser/download.js';
import { t } from '../i18n/translate.js';
import { Button } from '../ui/controls/button.js';
import { copyText } from '../ui/feedback/copy-text.js';
import { Notice } from '../ui/feedback/notice.js';
import { CopyIcon, DownloadIcon } from '../ui/icons/icons.js';
import { Dialog } from '../ui/layout/dialog.js';
import form from '../ui/styles/form.module.css';
import styles from './dialogs.module.css';
import { closeIncidentDialog } from './open-dialog.js';
import type { IncidentState } from './use-incident.js';

export type MarkdownView = ComponentType<{ readonly text: string }>;

type ReviewDialogProps = IncidentState & { readonly problem: string; readonly Markdown: MarkdownView };

/** The draft of the review. It is built here, so an encrypted incident's text reaches no server. */
export function ReviewDialog({ incident, entries, problem, Markdown }: ReviewDialogProps): ReactNode {
  const text = useMemo(() => {
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    return reviewOf(incident, entries, { timeZone, now: serverClock.time() });
  }, [incident, entries]);
  const name = `incident-review-${new Date(incident.declareTime).toISOString().slice(0, 10)}.md`;
  return (
    <Dialog
      isWide
      title={t('incidents.actions.review')}
      description={t('incidents.reviewText')}
      onClose={closeIncidentDialog}
    >
      {problem !== '' && <Notice look="warn">{`${t('incidents.outdated')}. ${problem}`}</Notice>}
      <article className={styles.review} tabIndex={0} aria-label={t('incidents.actions.review')}>
        <Markdown text={text} />
      </article>
      <div className={form.actions}>
        <Button onClick={() => void downloadFile(name, [text], 'text/markdown')}>
          <DownloadIcon size={18} />
          {t('files.download')}
        </Button>
        <Button look="main" onClick={() => void copyText(text)}>
          <CopyIcon size={18} />
          {t('incidents.copyMarkdown')}
        </Button>
      </div>
    </Dialog>
  );
}
