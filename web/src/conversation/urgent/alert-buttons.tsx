import { UrgentClient, type UrgentAction } from '../../../../src/client/rpc/urgent-client.js';
import type { Message } from '../../../../src/client/types.js';
import { t } from '../../i18n/translate.js';
import { useIncidentItems } from '../../incidents/use-incident-items.js';
import { useSession } from '../../session/session-context.js';
import { Button } from '../../ui/controls/button.js';
import iconButton from '../../ui/controls/icon-button.module.css';
import { announce } from '../../ui/feedback/announcer.js';
import type { Action } from '../../ui/feedback/use-action.js';
import { DoubleCheckIcon, EscalateIcon, HandOverIcon, MoreIcon, MutedIcon } from '../../ui/icons/icons.js';
import { MenuButton } from '../../ui/menus/menu-button.js';
import type { MenuItem } from '../../ui/menus/menu.js';
import { PendingList } from './pending-list.js';
import { isSecondTap } from './second-tap.js';
import { snoozeItems } from './snooze-items.js';
import { useSettled } from './use-settled.js';

type AlertButtonsProps = {
  readonly message: Message;
  readonly isOpen: boolean;
  readonly actions: readonly UrgentAction[];
  /** The caller shows its problem. */
  readonly action: Action;
  /** The id of the element that names the alert. */
  readonly describedBy?: string;
  /** These buttons replace others, which the user may be pressing. */
  readonly isReplacement?: boolean;
  readonly onHandOver: () => void;
};

/** The next thing to do with an urgent message, and a menu with the rest. */
export function AlertButtons(props: AlertButtonsProps) {
  const { message, isOpen, actions, action, describedBy, isReplacement = false, onHandOver } = props;
  const open = useSession();
  const client = UrgentClient.of(open.session.client);
  const act = (request: () => Promise<unknown>, done: string) =>
    void action.run(async () => request().then(() => announce(done)));
  const choices = {
    acknowledge: {
      label: t('urgent.acknowledge'),
      onSelect: () =>
        act(async () => PendingList.of(open).acknowledge(message), t('urgent.state.acknowledged')),
    },
    resolve: {
      label: t('urgent.resolve'),
      icon: <DoubleCheckIcon size={18} />,
      onSelect: () => act(async () => client.resolve(message), t('urgent.state.resolved')),
    },
    cancel: {
      label: t('urgent.stop'),
      icon: <MutedIcon size={18} />,
      onSelect: () => act(async () => client.cancel(message), t('urgent.state.cancelled')),
    },
    escalate: {
      label: t('urgent.escalate'),
      icon: <EscalateIcon size={18} />,
      onSelect: () => act(async () => client.escalate(message), t('urgent.escalated')),
    },
    handOver: {
      label: t('urgent.handOver'),
      icon: <HandOverIcon size={18} />,
      opens: true,
      onSelect: onHandOver,
    },
  } satisfies Partial<Record<UrgentAction, MenuItem>>;
  const snoozes = snoozeItems((seconds) =>
    act(async () => PendingList.of(open).snooze(message, seconds), t('urgent.state.snoozed')),
  );
  const order = isOpen ? (['acknowledge', 'cancel', 'resolve'] as const) : (['resolve'] as const);
  const first = order.find((one) => actions.includes(one));
  const isSettled = useSettled(first, isReplacement ? undefined : first);
  const offered = (...names: readonly (keyof typeof choices)[]) =>
    names.filter((one) => one !== first && actions.includes(one)).map((one) => choices[one]);
  const { declare } = useIncidentItems(message);
  const items = [
    actions.includes('snooze') ? snoozes : [],
    [...offered('escalate', 'handOver'), ...(declare ? [declare] : [])],
    offered('resolve', 'cancel'),
  ]
    .filter((group) => group.length > 0)
    .flatMap((group, at) => group.map((item, i) => ({ ...item, beginsGroup: at > 0 && i === 0 })));
  return (
    <>
      {first && (
        <Button
          look={first === 'acknowledge' ? 'main' : 'quiet'}
          // Resolve takes the place of Acknowledge, and can't be undone.
          disabled={action.busy || (first !== 'acknowledge' && !isSettled)}
          aria-describedby={describedBy}
          onClick={(event) => !isSecondTap(event) && choices[first].onSelect()}
        >
          {choices[first].label}
        </Button>
      )}
      {items.length > 0 && (
        <MenuButton
          className={iconButton.button}
          label={t('urgent.actions')}
          aria-describedby={describedBy}
          items={() => items}
        >
          <MoreIcon size={18} />
        </MenuButton>
      )}
    </>
  );
}
