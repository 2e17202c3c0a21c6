import { useState } from 'react';
import { GroupChoice, type ChosenGroup } from '../admin/group-choice.js';
import { useOpenGroups } from '../groups/use-found-groups.js';
import { t } from '../i18n/translate.js';
import { useChat, useSession } from '../session/session-context.js';
import { goToStep, StepCard, type StepProps } from './step-card.js';

/** Follows an import, so that neither the owner nor people who weren't in the export start without a channel. */
export function DefaultChannels({ state, save }: StepProps) {
  const { client } = useSession().session;
  const { conversations } = useChat();
  // The channels that everybody is in on Slack and on Mattermost.
  const usual = [...useNamed('general'), ...useNamed('town-square')];
  const [edited, setEdited] = useState<readonly ChosenGroup[]>();
  const chosen = edited ?? (state.defaultGroups.length > 0 ? state.defaultGroups : usual);
  const run = async () => {
    for (const { id } of chosen)
      if (!conversations.some((one) => one.id === id)) await client.groups.join({ conversationId: id });
    await save({ defaultGroups: chosen.map(({ id }) => id), completeStep: 'content' });
    goToStep('people');
  };
  return (
    <StepCard
      title={t('setup.defaults.title')}
      lead={t('setup.defaults.lead')}
      back="content"
      submit={{ run }}
    >
      <GroupChoice
        label={t('admin.setup.groups')}
        hint={t('admin.setup.groupsHint')}
        value={chosen}
        onValue={setEdited}
      />
    </StepCard>
  );
}

function useNamed(handle: string): readonly ChosenGroup[] {
  return useOpenGroups(handle).found.filter((group) => group.handle === handle);
}
