import { useState, type ReactNode, type RefObject } from 'react';
import { typedName } from '../../../../src/client/input/typed-name.js';
import type { Conversation, Message } from '../../../../src/client/types.js';
import { typeInto } from '../../ui/input/typing.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { GroupNameMenu, MentionMenu } from './lazy.js';

type Typing = {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly text: string;
  readonly conversation: Conversation | undefined;
  readonly messages: readonly Message[];
  readonly isGroup: boolean;
};

type NameMenu = {
  readonly menu: ReactNode;
  /** Undefined while the field doesn't have the focus. */
  readonly setCaret: (caret: number | undefined) => void;
};

/** Suggests people after `@`, and channels after `#`. */
export function useNameMenu({ field, text, conversation, messages, isGroup }: Typing): NameMenu {
  const [caret, setCaret] = useState<number>();
  const [dismissed, setDismissed] = useState<number>();
  const name = typedName(text, caret);
  const Menu = name?.sign === '#' ? GroupNameMenu : MentionMenu;
  const menu = name && name.from !== dismissed && (name.sign === '#' || isGroup) && (
    <LazyBoundary>
      <Menu
        field={field}
        conversation={conversation}
        messages={messages}
        query={name.query}
        onPick={(picked) => field.current && typeInto(field.current, `${name.sign}${picked} `, name.from)}
        onDismiss={() => setDismissed(name.from)}
      />
    </LazyBoundary>
  );
  return { menu, setCaret };
}
