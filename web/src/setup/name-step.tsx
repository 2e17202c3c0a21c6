import { useState } from 'react';
import { maxDisplayName } from '../../../src/client/rules/limits.js';
import { WorkspaceNameField } from '../admin/workspace-name-field.js';
import { t } from '../i18n/translate.js';
import { usePeople, useSession } from '../session/session-context.js';
import { TextField } from '../ui/controls/text-field.js';
import { goToStep, StepCard, type StepProps } from './step-card.js';

/** Asks for the workspace's name, and for the owner's, which the people who are invited will see. */
export function NameStep({ state, save }: StepProps) {
  const { session, saved, model } = useSession();
  const profile = usePeople().of(saved.accountId);
  // Undefined until edited.
  const [name, setName] = useState<string>();
  const [displayName, setDisplayName] = useState<string>();
  const run = async () => {
    if (displayName !== undefined)
      model.people.learn([await session.client.people.setProfile({ displayName })]);
    await save({ name: name?.trim(), completeStep: 'name' });
    goToStep('access');
  };
  return (
    <StepCard title={t('setup.name.title')} lead={t('setup.name.lead')} skip="access" submit={{ run }}>
      <WorkspaceNameField required value={name ?? state.name ?? ''} onValue={setName} />
      <TextField
        label={t('setup.name.own')}
        hint={t('settings.nameHint', { username: saved.username })}
        autoComplete="name"
        maxLength={maxDisplayName}
        value={displayName ?? profile?.displayName ?? ''}
        onValue={setDisplayName}
      />
    </StepCard>
  );
}
