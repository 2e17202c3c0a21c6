import type { UrgentMode } from '../../../../src/client/rpc/urgent-client.js';
import { rightsIn } from '../../../../src/client/rules/group-rights.js';
import { bareName, mentionedIn, online } from '../../../../src/client/rules/text-validation.js';
import type { Conversation, Group } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { IconButton } from '../../ui/controls/icon-button.js';
import { RadioGroup } from '../../ui/controls/radio-group.js';
import { AlertIcon } from '../../ui/icons/icons.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import styles from './urgent-choice.module.css';
import { usePolicy } from './use-policy.js';

type UrgentChoiceProps = {
  readonly conversation: Conversation | undefined;
  readonly partnerName: string;
  readonly text: string;
  /** Undefined: the message is not urgent. */
  readonly mode: UrgentMode | undefined;
  readonly onMode: (mode: UrgentMode | undefined) => void;
};

/** The composer's switch for an urgent message and, above the text, whom it will address. */
export function UrgentChoice({ conversation, partnerName, text, mode, onMode }: UrgentChoiceProps) {
  return (
    <>
      <IconButton
        label={t('urgent.label')}
        className={styles.toggle}
        aria-pressed={mode !== undefined}
        // Keep the focus in the field, so that Enter sends.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => onMode(mode ? undefined : 'any')}
      >
        <AlertIcon size={22} />
      </IconButton>
      {mode && (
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
              <Addressed id={conversation.id} group={conversation.group} text={text} />
            </>
          ) : (
            <p>{t('urgent.addressed', { names: isolated(partnerName) })}</p>
          )}
        </div>
      )}
    </>
  );
}

function Addressed({
  id,
  group,
  text,
}: {
  readonly id: string;
  readonly group: Group;
  readonly text: string;
}) {
  const { value: policy, problem } = usePolicy(id);
  if (!policy) return <p>{problem || t('common.loading')}</p>;
  if (policy.senders === 'nobody' || (policy.senders === 'admins' && !rightsIn(group).moderate))
    return <p role="alert">{t('urgent.forbidden')}</p>;
  const mentioned = mentionedIn(text);
  const first =
    mentioned.length > 0
      ? undefined
      : policy.steps.find((step) => step.people.length + step.teams.length > 0 || step.teamsWithheld);
  const named = first ? [...first.people, ...first.teams] : [...new Set(mentioned.map(bareName))];
  const hidden = first?.teamsWithheld ? [t('urgent.hiddenTeams')] : [];
  const isAll = named.length + hidden.length === 0 || named.includes('');
  const names = isAll
    ? t('urgent.senders.members')
    : [...named.map((name) => isolated(name === online ? name : `@${name}`)), ...hidden].join(', ');
  return <p>{t('urgent.addressed', { names })}</p>;
}
