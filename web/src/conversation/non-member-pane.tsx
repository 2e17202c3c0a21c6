import { useCallback, useState, type ReactNode } from 'react';
import { hasReason } from '../../../src/client/client-error.js';
import type { Timeline } from '../../../src/client/timeline.js';
import { isolated } from '../ui/text/bidi-isolate.js';
import { About } from '../groups/join-page.js';
import { useSession } from '../session/session-context.js';
import { Button } from '../ui/controls/button.js';
import { Notice } from '../ui/feedback/notice.js';
import { PaneLoading } from '../ui/layout/pane-loading.js';
import { lazy } from '../ui/lazy/lazy-component.js';
import { useAction } from '../ui/feedback/use-action.js';
import { useLoaded } from '../ui/feedback/use-loaded.js';
import { t } from '../i18n/translate.js';
import { GonePane } from './gone-pane.js';
import styles from './non-member-pane.module.css';

const PreviewPane = lazy(async () => (await import('./preview/preview-pane.js')).PreviewPane);

/** Shown in place of a conversation that the user is not in. An open group can be joined here, at the same address. */
export function NonMemberPane({ timeline }: { readonly timeline: Timeline }): ReactNode {
  const { groups } = useSession().session.client;
  const { conversationId: id } = timeline;
  const { busy, problem, run } = useAction();
  const [attempt, setAttempt] = useState(0);
  const found = useLoaded(
    useCallback(
      async (signal: AbortSignal) => ({
        group: id === undefined ? undefined : await groups.findOpen(id, { signal }).catch(noneForGuests),
      }),
      // oxlint-disable-next-line react/exhaustive-deps -- each attempt loads again
      [groups, id, attempt],
    ),
  );
  if (found.problem !== '') {
    const retry = <Button onClick={() => setAttempt(attempt + 1)}>{t('common.tryAgain')}</Button>;
    return (
      <GonePane alone title={t('conversation.notLoaded', { why: '' })} unsentTo={id} offer={retry}>
        {found.problem}
      </GonePane>
    );
  }
  if (!found.value) return <PaneLoading />;
  const { group } = found.value;
  if (!group) {
    return (
      <GonePane alone title={t('conversation.notOpen')} unsentTo={id}>
        {t('conversation.notOpenText')}
      </GonePane>
    );
  }
  const join = async () => {
    await groups.join({ conversationId: group.id });
    // A timeline that has seen the user leave loads again by itself.
    if (timeline.getSnapshot().problem) await timeline.showUnread();
  };
  if (group.preview) return <PreviewPane group={group} join={join} />;
  const offer = (
    <div className={styles.offer}>
      <About group={group} creator="" />
      {problem !== '' && <Notice look="bad">{problem}</Notice>}
      <Button look="main" busy={busy} onClick={() => void run(join)}>
        {t('groups.joinGroup')}
      </Button>
    </div>
  );
  return (
    <GonePane
      alone
      title={t('groups.joinQuestion', { title: isolated(group.title) })}
      unsentTo={id}
      offer={offer}
    >
      {t('groups.joinText')}
    </GonePane>
  );
}

/** No group is open to guests. */
function noneForGuests(error: unknown): undefined {
  if (hasReason(error, 'MEMBERS_ONLY')) return undefined;
  throw error;
}
