import { useState } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import { ClientError } from '../../../src/client/client-error.js';
import { suggestedHandle } from '../groups/suggestions.js';
import { t } from '../i18n/translate.js';
import { useSession } from '../session/session-context.js';
import check from '../ui/styles/check.module.css';
import styles from './content-step.module.css';
import { Option, Options } from './options.js';
import { goToStep, StepCard, type StepProps } from './step-card.js';

const sources = ['fresh', 'import'] as const;
const suggestions = ['general', 'incidents', 'random'] as const;

type Suggestion = (typeof suggestions)[number];

/** Creates the first channels, or leads to the import, before which no channel is created. */
export function ContentStep({ state, save }: StepProps) {
  const { client } = useSession().session;
  const { completedSteps = [], defaultGroups } = state;
  const [source, setSource] = useState<(typeof sources)[number]>(
    completedSteps.includes('import') ? 'import' : 'fresh',
  );
  const [chosen, setChosen] = useState<readonly Suggestion[]>(
    completedSteps.includes('content') ? [] : ['general', 'incidents'],
  );
  const run = async () => {
    if (source === 'import') {
      await save({ completeStep: 'import' });
      goToStep('import');
      return;
    }
    const groups = defaultGroups.map(({ id }) => id);
    for (const one of suggestions.filter((each) => chosen.includes(each))) {
      const handle = await createChannel(client, one);
      if (!defaultGroups.some((group) => group.handle === handle)) groups.push(`#${handle}`);
    }
    await save({ defaultGroups: groups, completeStep: 'content' });
    goToStep('people');
  };
  return (
    <StepCard
      title={t('setup.content.title')}
      lead={t('setup.content.lead')}
      back="access"
      skip="people"
      submit={{ run }}
    >
      <Options label={t('setup.content.title')}>
        {sources.map((one) => (
          <Option
            key={one}
            type="radio"
            name="source"
            title={t(`setup.content.${one}`)}
            text={t(`setup.content.hints.${one}`)}
            checked={one === source}
            onChange={() => setSource(one)}
          />
        ))}
      </Options>
      {source === 'fresh' && (
        <fieldset className={styles.channels}>
          <legend>{t('setup.content.channels')}</legend>
          {suggestions.map((one) => {
            const exists = defaultGroups.some(({ handle }) => handle === handleOf(one));
            return (
              <label key={one} className={check.check}>
                <input
                  type="checkbox"
                  disabled={exists}
                  checked={exists || chosen.includes(one)}
                  onChange={({ target }) =>
                    setChosen(target.checked ? [...chosen, one] : chosen.filter((other) => other !== one))
                  }
                />
                {t(`admin.setup.${one}`)}
              </label>
            );
          })}
          <p>{t('setup.content.channelsHint')}</p>
        </fieldset>
      )}
    </StepCard>
  );
}

function handleOf(suggestion: Suggestion): string {
  return suggestedHandle(t(`admin.setup.${suggestion}`)) || suggestion;
}

/** Returns the channel's handle. An earlier attempt, also on another device, may have created the channel. */
async function createChannel(client: ChatClient, suggestion: Suggestion): Promise<string> {
  const [title, handle] = [t(`admin.setup.${suggestion}`), handleOf(suggestion)];
  try {
    await client.groups.create({ title, handle, join: 'open', history: 'all', preview: true });
  } catch (error) {
    if (!(error instanceof ClientError) || error.reason !== 'HANDLE_TAKEN') throw error;
  }
  return handle;
}
