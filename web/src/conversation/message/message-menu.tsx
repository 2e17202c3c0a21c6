import type { ReactElement } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { useNarrow } from '../../browser/use-media.js';
import { t } from '../../i18n/translate.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import type { Reader } from '../../model/messages/use-reader.js';
import { useLayout } from '../../session/layout.js';
import { AddReactionIcon } from '../../ui/icons/icons.js';
import type { Point } from '../../ui/input/right-click.js';
import { MenuAnchor } from '../../ui/menus/menu-anchor.js';
import { Menu, type MenuChoice } from '../../ui/menus/menu.js';
import { quickReactions } from '../emoji/emoji-preferences.js';
import { reactionChoices } from './reaction-choices.js';
import { useMessageItems } from './use-message-items.js';

type MessageMenuProps = {
  /** The button of the menu, or the place of a right click. */
  readonly trigger: ReactElement | Point;
  readonly onClosed?: () => void;
  readonly message: Message;
  readonly reader: Reader;
  readonly actions: RowActions;
};

/** All actions on a message. */
export function MessageMenu({ trigger, message, reader, actions, onClosed }: MessageMenuProps) {
  const { common, rare } = useMessageItems(message, reader, actions);
  const reactions = reactionChoices(quickReactions(6), message, actions);
  const isNarrow = useNarrow();
  const isAtEnd = useLayout() !== 'bubbles' || message.senderId === reader.accountId;
  const isPoint = 'left' in trigger;
  const any: MenuChoice = {
    label: t('messages.otherEmoji'),
    view: <AddReactionIcon />,
    opens: true,
    onSelect: () => actions.open({ kind: 'emoji', message }),
  };
  return (
    <Menu
      trigger={isPoint ? <MenuAnchor point={trigger} itemCount={common.length + 1} /> : trigger}
      items={common}
      moreItems={rare}
      {...(onClosed && { onClosed })}
      choices={message.deleted || !reader.reacts ? [] : [...reactions, any]}
      align={!isPoint && isAtEnd ? 'end' : 'start'}
      isSheet={isNarrow && !isPoint}
      defaultOpen
    />
  );
}
