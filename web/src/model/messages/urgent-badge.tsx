import type { Urgent, UrgentState } from '../../../../src/client/rpc/urgent-client.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { AlertIcon, CheckIcon } from '../../ui/icons/icons.js';
import { classes } from '../../ui/styles/classes.js';
import styles from './urgent-badge.module.css';
import { urgentOf, useUrgent } from './use-urgent.js';

/** 'alarm': somebody must act. 'missed': nobody has. 'done': somebody has. 'calm': anything else. */
export type UrgentTone = 'alarm' | 'missed' | 'done' | 'calm';

const tones: Readonly<Record<UrgentState, UrgentTone>> = {
  open: 'alarm',
  acknowledged: 'done',
  resolved: 'done',
  cancelled: 'calm',
  expired: 'missed',
};

/** How an urgent message looks in every view, and its state in a word or two. */
export function urgentLook({ state, reachedNobody, snoozed }: Urgent): {
  readonly tone: UrgentTone;
  readonly state: string;
} {
  if (snoozed) return { tone: 'calm', state: t('urgent.state.snoozed') };
  return {
    tone: tones[state],
    state: t(`urgent.state.${state === 'open' && reachedNobody ? 'nobody' : state}`),
  };
}

export function UrgentIcon({ tone, size }: { readonly tone: UrgentTone; readonly size: number }) {
  return tone === 'done' ? <CheckIcon size={size} /> : <AlertIcon size={size} />;
}

type UrgentBadgeProps = {
  readonly message: Message | undefined;
  /** For narrow rows: only the color and the icon show the state. */
  readonly brief?: boolean;
};

/** Stands before the text wherever a message is listed or quoted. Nothing for messages that aren't urgent. */
export function UrgentBadge({ message, brief = false }: UrgentBadgeProps) {
  const loaded = urgentOf(message);
  return message && loaded && <LiveBadge message={message} loaded={loaded} brief={brief} />;
}

type LiveBadgeProps = { readonly message: Message; readonly loaded: Urgent; readonly brief: boolean };

function LiveBadge({ message, loaded, brief }: LiveBadgeProps) {
  return <UrgentMark {...urgentLook(useUrgent(message, loaded))} brief={brief} />;
}

type UrgentMarkProps = { readonly tone?: UrgentTone; readonly state?: string; readonly brief?: boolean };

/** The badge itself. Without a state, it says only that the message is urgent. */
export function UrgentMark({ tone = 'calm', state, brief = false }: UrgentMarkProps) {
  return (
    <span className={styles.badge} data-tone={tone} title={brief ? state : undefined}>
      <UrgentIcon tone={tone} size={13} />
      {t('urgent.label')}
      {state !== undefined && (
        <span className={classes(brief ? 'hidden-but-read' : styles.state)}> · {state}</span>
      )}
      <span className="hidden-but-read">: </span>
    </span>
  );
}
