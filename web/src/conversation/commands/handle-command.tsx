import { ClientError } from '../../../../src/client/client-error.js';
import { isBot } from '../../../../src/client/display-text/people-text.js';
import { nearest } from '../../../../src/client/lookup/nearest-names.js';
import { InteractionClient } from '../../../../src/client/rpc/interaction-client.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { changedPerson } from '../../encryption/conversation/use-admission.js';
import { VerifyDialog } from '../../encryption/verify-dialog.js';
import { t } from '../../i18n/translate.js';
import { changeProblem, readingProblem } from '../../ui/feedback/error-text.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { builtInCommands, builtInNames, isBuiltIn, isOffered } from './built-in-commands.js';
import { briefly, type CommandContext, type CommandOutcome } from './command-context.js';
import { PostCommandDialog, type Doubt } from './post-command-dialog.js';
import { reactToLast } from './react-to-last.js';
import type { SlashText, TypedCommand } from './typed-command.js';

/** How the user is sending the text: by itself, with files, or at a later time. */
export type Delivery = 'now' | 'caption' | 'later';

type Occasion = CommandContext & {
  readonly delivery: Delivery;
  /** The other member of a direct conversation. */
  readonly username: string | undefined;
};

/** Finds out whose command it is, and runs it if it is the app's own. Never posts anything. */
export async function handleCommand(command: TypedCommand, occasion: Occasion): Promise<CommandOutcome> {
  try {
    return await ('emoji' in command ? reactToLast(command.emoji, occasion) : handleSlash(command, occasion));
  } catch (error) {
    const changed = changedPerson(error);
    if (changed)
      return { dialog: ({ close }) => <VerifyDialog username={changed.username} onClose={close} /> };
    if (error instanceof ClientError) return { problem: changeProblem(error) };
    throw error;
  }
}

async function handleSlash({ name, words }: SlashText, occasion: Occasion): Promise<CommandOutcome> {
  const command = isolated(`/${name}`);
  const ask = (doubt: Doubt, meant?: string): CommandOutcome => ({
    dialog: ({ post, rename, close }) => (
      <PostCommandDialog
        command={command}
        doubt={doubt}
        meant={meant}
        onRename={rename}
        onPost={post}
        onClose={close}
      />
    ),
  });
  let ofBots: readonly string[] | undefined;
  try {
    ofBots = await botCommands(occasion);
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    if (isBuiltIn(name)) return { problem: t('commands.unchecked', { command, why: readingProblem(error) }) };
  }
  if (!ofBots) return ask('unchecked');
  if (ofBots.includes(name)) return { isForBot: true };
  if (!isBuiltIn(name)) return ask('unknown', nearest(name, [...builtInNames, ...ofBots])[0]);
  if (!isOffered(name, occasion.timeline.conversationId))
    return { problem: t('encrypted.noCommand', { command }) };
  return occasion.delivery === 'now' ? builtInCommands[name].run(words, occasion) : ask(occasion.delivery);
}

/** Loaded anew each time, because no event tells of a bot's new command. Undefined before the conversation has an id. */
async function botCommands({ open, timeline, username }: Occasion): Promise<readonly string[] | undefined> {
  if (isEncrypted(timeline.conversationId) || (username !== undefined && !isBot(username))) return [];
  if (timeline.conversationId === undefined) return undefined;
  const all = await InteractionClient.of(open.session.client).listCommands(timeline.conversationId, briefly);
  return all.map(({ name }) => name);
}
