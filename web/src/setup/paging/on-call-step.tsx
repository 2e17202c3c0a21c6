import { useCallback, useState } from 'react';
import type { Schedule } from '../../../../src/client/rpc/on-call-client.js';
import { TeamClient } from '../../../../src/client/rpc/team-client.js';
import { t } from '../../i18n/translate.js';
import { useChannels } from '../../maintenance/channel-field.js';
import { channelTitle } from '../../model/conversations/channel-name.js';
import { PeopleList } from '../../on-call/schedules/editor/people-list.js';
import { useSchedules } from '../../on-call/schedules/shifts/use-on-call.js';
import { useSession } from '../../session/session-context.js';
import { SelectField } from '../../ui/controls/select-field.js';
import { Notice } from '../../ui/feedback/notice.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { PaneLoading } from '../../ui/layout/pane-loading.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { goToStep, StepCard } from '../step-card.js';
import type { PagingStepProps } from './paging-step.js';
import { backupMinutes, createRotation, hasSteps, routeAlerts } from './route-alerts.js';
import { withFreeName } from './with-free-name.js';

const [handle, scheduleName] = ['alerts', 'primary'];
const ownHandles = /^alerts(-\d)?$/;

export function OnCallStep(props: PagingStepProps) {
  const { value, problem, reload } = useSchedules();
  if (value) return <OnCallForm {...props} schedules={value} reload={reload} />;
  return problem === '' ? <PaneLoading /> : <Notice look="bad">{problem}</Notice>;
}

type OnCallFormProps = PagingStepProps & {
  readonly schedules: readonly Schedule[];
  readonly reload: () => void;
};

/** A channel or schedule that an interrupted attempt has created becomes the default, so a retry makes no second one. */
function OnCallForm({ channel: current, to, schedules, reload }: OnCallFormProps) {
  const { session, saved } = useSession();
  const { client } = session;
  const channels = useChannels().filter(({ group }) => group?.role === 'owner');
  const [chosenId, setChosenId] = useState<string>();
  const [chosenName, setChosenName] = useState<string>();
  const [people, setPeople] = useState<readonly string[]>([saved.username]);
  const earlier = channels.find(({ group }) => ownHandles.test(group?.handle ?? ''));
  const id = chosenId ?? (current ?? earlier)?.id ?? '';
  const name = chosenName ?? schedules[0]?.name ?? '';
  const policy = useLoaded(useCallback(async () => id !== '' && hasSteps(client, id), [client, id]));
  const schedule = schedules.find((one) => one.name === name);
  const rotation = name === '' ? people : (schedule?.layers ?? []).flatMap((one) => one.people);
  const everyone = [...new Set(rotation)].filter((one) => one !== '');
  const teams = schedule?.teams ?? [];
  const hasBackup = everyone.length > 1 || everyone.some((one) => teams.includes(one));

  const run = async () => {
    if (id !== '' && (await hasSteps(client, id))) return goToStep({ ...to('tool'), id });
    if (everyone.length === 0) return undefined;
    const team =
      name ||
      (await withFreeName(scheduleName, 'TEAM_NAME_TAKEN', async (free) => {
        await createRotation(client, free, saved.username, people).finally(reload);
        return free;
      }));
    setChosenName(team);
    const channelId =
      id ||
      (await withFreeName(handle, 'HANDLE_TAKEN', async (free) => {
        const options = { join: 'open', history: 'all', preview: true } as const;
        return (await client.groups.create({ title: free, handle: free, ...options })).id;
      }));
    setChosenId(channelId);
    // A deleted team stays as a name.
    const members = teams.length > 0 ? await TeamClient.of(client).expand(everyone) : everyone;
    await routeAlerts(
      client,
      channelId,
      team,
      members.filter((one) => !teams.includes(one)),
    );
    return goToStep({ ...to('tool'), id: channelId });
  };
  return (
    <StepCard
      title={t('pagingSetup.onCall.title')}
      lead={t('pagingSetup.onCall.lead')}
      back={to('phone')}
      submit={{ run }}
    >
      <SelectField
        label={t('pagingSetup.onCall.channel')}
        value={id}
        options={[
          ...channels.map((one) => [one.id, channelTitle(one)] as const),
          ...(earlier
            ? []
            : [['', t('pagingSetup.onCall.newChannel', { name: isolated(`#${handle}`) })] as const]),
        ]}
        onValue={setChosenId}
      />
      {policy.value === true ? (
        <Notice>{t('pagingSetup.onCall.hasPolicy')}</Notice>
      ) : (
        <>
          {schedules.length > 0 && (
            <SelectField
              label={t('pagingSetup.onCall.schedule')}
              value={name}
              options={[
                ...schedules.map((one) => [one.name, isolated(`@${one.name}`)] as const),
                ['', t('pagingSetup.onCall.newSchedule')],
              ]}
              onValue={setChosenName}
            />
          )}
          {name === '' && (
            <PeopleList
              isRotation
              label={t('pagingSetup.onCall.people')}
              hint={t('pagingSetup.onCall.peopleHint')}
              people={people}
              onPeople={setPeople}
            />
          )}
          <Notice>
            {hasBackup
              ? t('pagingSetup.onCall.withBackup', { count: backupMinutes })
              : t('pagingSetup.onCall.alone')}
            {!hasBackup &&
              everyone.length === 1 &&
              everyone[0] !== saved.username &&
              ` ${t('pagingSetup.onCall.joins', { name: isolated(everyone[0] ?? '') })}`}
          </Notice>
        </>
      )}
    </StepCard>
  );
}
