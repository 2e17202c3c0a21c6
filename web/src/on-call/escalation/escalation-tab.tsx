import { useState } from 'react';
import type { ChatClient } from '../../../../src/client/chat-client.js';
import { manualUrl } from '../../../../src/client/display-text/manual-links.js';
import {
  EscalationPathClient,
  type PagingOverview,
} from '../../../../src/client/integrations/escalation-path-client.js';
import { EscalationDialog } from '../../conversation/urgent/escalation-dialog.js';
import { t } from '../../i18n/translate.js';
import { useChannels } from '../../maintenance/channel-field.js';
import { LoadProblem } from '../../maintenance/load-problem.js';
import { manualOrigin } from '../../session/service-addresses.js';
import { runsService, useServiceRole } from '../../session/service-role.js';
import { usePeople, useSession } from '../../session/session-context.js';
import { usePolledData } from '../../session/use-polled-data.js';
import { Button } from '../../ui/controls/button.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { Section } from '../../ui/layout/section.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { ChannelDialog } from './channel-dialog.js';
import { PathCard } from './path-card.js';
import { methodsText } from './path-text.js';
import { ProblemList, type Problem } from './problem-list.js';
import { fixAt } from './problems.js';
import { SetupOffer } from './setup-offer.js';
import { SharedPolicies } from './shared-policies.js';
import { lacksPaging, worstFirst } from './verdict.js';

/** Without `groupId`, the channel has yet to be chosen. `schedule`: gets a new step. */
type Editing = { readonly groupId?: string; readonly mayEdit: boolean; readonly schedule?: string };

const read = async (client: ChatClient) => EscalationPathClient.of(client).list();

/** Answers "If this fires now, whose phone rings?" for each of the user's channels. */
export function EscalationTab() {
  const data = usePolledData(read, 20_000);
  const me = useSession().saved.username;
  const { nameOf } = usePeople();
  const owned = useChannels().filter(({ group }) => group?.role === 'owner');
  const [editing, setEditing] = useState<Editing>();
  const problem = <LoadProblem data={data} />;
  if (!data.value) return data.problem === '' ? <PaneLoading /> : problem;

  const { value: overview, time: now } = data;
  const { paths, unusedSchedules, hasProvider } = overview;
  const unused = unusedSchedules.map((schedule): Problem => {
    const fix = { label: t('paths.useSchedule'), run: () => setEditing({ schedule, mayEdit: true }) };
    const text = t('paths.problems.unusedSchedule', { name: isolated(`@${schedule}`) });
    return { text, fix: owned.length > 0 ? fix : undefined };
  });
  const close = () => {
    setEditing(undefined);
    void data.reload();
  };
  const isEmpty = paths.length + unused.length === 0;
  return (
    <>
      {problem}
      {lacksPaging(overview) && <SetupOffer isInline={!isEmpty} />}
      {!isEmpty && (
        <Section
          title={t('paths.title')}
          lead={t('paths.lead')}
          actions={
            owned.length > 0 && (
              <Button onClick={() => setEditing({ mayEdit: true })}>{t('paths.newPolicy')}</Button>
            )
          }
        >
          <WorkspaceProblems overview={overview} more={unused} />
          {worstFirst(paths).map((path) => {
            const editPolicy = () => setEditing({ groupId: path.conversationId, mayEdit: path.owner });
            const reader = { me, now, nameOf, hasProvider, editPolicy };
            return (
              <PathCard key={path.conversationId} path={path} reader={reader} isStale={data.problem !== ''} />
            );
          })}
        </Section>
      )}
      <SharedPolicies onChange={() => void data.reload()} />
      {editing &&
        (editing.groupId === undefined ? (
          <ChannelDialog
            channels={owned}
            onChannel={(groupId) => setEditing({ ...editing, groupId })}
            onClose={close}
          />
        ) : (
          <EscalationDialog
            groupId={editing.groupId}
            mayEdit={editing.mayEdit}
            addedTeam={editing.schedule}
            onClose={close}
          />
        ))}
    </>
  );
}

/** The broken links that concern every channel, followed by `more`. */
function WorkspaceProblems({
  overview,
  more,
}: {
  readonly overview: PagingOverview;
  readonly more: readonly Problem[];
}) {
  const { hasProvider, failingProviders, unusableAddress: address } = overview;
  const { client } = useSession().session;
  const role = useServiceRole();
  const problems: Problem[] = [];
  const add = (text: string, fix: Problem['fix'], mayFix: boolean) =>
    problems.push(mayFix ? { text, fix } : { text: `${text} ${t('paths.tellOwner')}` });
  // The offer to set up paging says the same.
  if (!hasProvider && !lacksPaging(overview))
    add(t('paging.none'), fixAt(t('pagingSetup.title'), { page: 'setup', part: 'paging' }), role === 'owner');
  if (failingProviders.length > 0) {
    const text = t('paths.problems.provider', { names: methodsText(failingProviders) });
    add(text, fixAt(t('paging.checkSetup'), { page: 'admin', part: 'paging' }), runsService(role));
  }
  if (address !== undefined) {
    const guide = manualOrigin(client) + manualUrl('docs/admin/public-url.md');
    add(
      address === ''
        ? t('paths.problems.noAddress')
        : t('paths.problems.localAddress', { address: isolated(address) }),
      { label: t('paths.setAddress'), run: () => void window.open(guide, '_blank', 'noopener') },
      runsService(role),
    );
  }
  return <ProblemList problems={[...problems, ...more]} />;
}
