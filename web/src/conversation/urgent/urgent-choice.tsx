import { useCallback } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import {
  UrgentClient,
  type UrgentMode,
  type UrgentPreview,
} from '../../../../src/client/rpc/urgent-client.js';
import { mentionedIn, online } from '../../../../src/client/rules/text-validation.js';
import type { Conversation } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useChat, usePeople, useSession } from '../../session/session-context.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { useLoaded } from '../../ui/feedback/use-loaded.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { fewNames } from './few-names.js';
import styles from './urgent-choice.module.css';

/** Milliseconds to wait after the last key of a mention. */
const pause = 200;

type UrgentChoiceProps = {
  readonly conversation: Conversation | undefined;
  readonly partnerName: string;
  readonly text: string;
  readonly mode: UrgentMode;
  readonly onMode: (mode: UrgentMode) => void;
};

/** Above the text of an urgent message: whom it will address, and who has to acknowledge it. */
export function UrgentChoice({ conversation, partnerName, text, mode, onMode }: UrgentChoiceProps) {
  return (
    <div className={styles.bar}>
      {conversation?.group ? (
        <>
          <RadioGroup<UrgentMode>
            label={t('urgent.label')}
            value={mode}
            options={[
              ['any', t('urgent.mode.any')],
              ['each', t('urgent.mode.each')],
            ]}
            onValue={onMode}
          />
          <Addressed id={conversation.id} text={text} />
        </>
      ) : (
        <p>{t('urgent.addressed', { names: isolated(partnerName) })}</p>
      )}
    </div>
  );
}

/** Only a server knows which words of the text name somebody, and who is on call. */
function Addressed({ id, text }: { readonly id: string; readonly text: string }) {
  const { session, model } = useSession();
  const { nameOf } = usePeople();
  const isConnected = useChat().connection.state === 'connected';
  const mentions = mentionedIn(text)
    .map((name) => (name === online ? name : `@${name || 'all'}`))
    .join(' ');
  const load = useCallback(
    async (signal: AbortSignal): Promise<UrgentPreview | string> => {
      await session.client.clock.wait(pause, signal);
      try {
        const preview = await UrgentClient.of(session.client).preview(id, mentions, { signal });
        await model.people.with(
          Promise.resolve({ items: preview.people, nextPageToken: '' }),
          ({ accountId }) => [accountId],
        );
        return preview;
      } catch (error) {
        if (error instanceof ClientError && error.reason.startsWith('URGENT_')) return error.message;
        throw error;
      }
    },
    [session, model, id, mentions, isConnected],
  );
  const { value, problem } = useLoaded(load);
  if (typeof value === 'string') return <p role="alert">{value}</p>;
  if (problem !== '' || !isConnected) return <p>{t('urgent.addressedUnknown')}</p>;
  if (value?.count === 0) return <p role="alert">{t('urgent.addressedNobody')}</p>;
  if (value?.people.length === 0)
    return <p>{t('urgent.addressed', { names: t('common.members', { count: value.count }) })}</p>;
  return <p>{t('urgent.addressed', { names: value ? fewNames(value.people, nameOf, value.count) : '…' })}</p>;
}
