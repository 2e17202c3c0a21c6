import { useRef, useState, type ReactNode } from 'react';
import { t } from '../../i18n/translate.js';
import { useSession } from '../../session/session-context.js';
import { showToast } from '../../ui/feedback/toast.js';
import { focusWriting } from '../../ui/input/focus.js';
import type { CommandOutcome } from '../commands/command-context.js';
import type { Delivery } from '../commands/handle-command.js';
import { commandIn, type TypedCommand } from '../commands/typed-command.js';
import type { ComposerProps } from './composer-props.js';
import { loadCommands } from './lazy.js';

type Commands = {
  /** Calls `post` if the draft is meant for the conversation: at once, unless it looks like a command. */
  readonly screen: (delivery: Delivery, post: () => void) => void;
  readonly isBusy: boolean;
  readonly dialog: ReactNode;
};

/** A command stays in the field until it has succeeded. */
export function useCommands(
  { timeline, partner, draft }: ComposerProps,
  setProblem: (problem: string) => void,
): Commands {
  const open = useSession();
  const { drafts } = open;
  const [isBusy, setBusy] = useState(false);
  const [dialog, setDialog] = useState<ReactNode>();
  const running = useRef(false);

  const outcomeOf = async (command: TypedCommand, delivery: Delivery): Promise<CommandOutcome> => {
    const handle = await loadCommands().catch(() => undefined);
    if (!handle) return { problem: t('commands.notLoaded') };
    return handle(command, { open, timeline, delivery, username: partner.username });
  };

  const follow = (outcome: CommandOutcome, text: string, post: () => void) => {
    /** What the user has typed meanwhile. Undefined if the command itself was changed. */
    const added = () =>
      drafts.get(draft).startsWith(text) ? drafts.get(draft).slice(text.length) : undefined;
    const done = (confirmation = '') => {
      drafts.set(draft, added() ?? drafts.get(draft));
      if (confirmation !== '') showToast({ text: confirmation });
    };
    const close = () => {
      setDialog(undefined);
      // The dialog keeps the focus until it is gone.
      requestAnimationFrame(() => document.activeElement === document.body && focusWriting());
    };
    const postAnyway = () => {
      close();
      post();
    };
    const rename = (name: string) => {
      drafts.set(draft, drafts.get(draft).replace(/^\/\S+ ?/, `/${name} `));
      close();
    };
    const rest = added();
    if ('problem' in outcome) setProblem(outcome.problem);
    else if ('done' in outcome) done(outcome.done);
    else if (rest === undefined) return;
    else if ('dialog' in outcome) setDialog(outcome.dialog({ done, close, rename, post: postAnyway }));
    else {
      // The bot gets only what was there when the user pressed Enter.
      drafts.set(draft, text);
      post();
      drafts.set(draft, drafts.get(draft) + rest);
    }
  };

  const screen = (delivery: Delivery, post: () => void) => {
    const text = drafts.get(draft);
    const command = commandIn(text);
    if (!command || ('emoji' in command && delivery !== 'now')) {
      post();
      return;
    }
    if (running.current) return;
    running.current = true;
    setBusy(true);
    setProblem('');
    void outcomeOf(command, delivery)
      .catch((): CommandOutcome => ({ problem: t('commands.failed') }))
      .then((outcome) => {
        running.current = false;
        setBusy(false);
        follow(outcome, text, post);
      });
  };
  // A command that waits for a server must not hold up a message that has replaced it.
  return { screen, isBusy: isBusy && commandIn(drafts.get(draft)) !== undefined, dialog };
}
