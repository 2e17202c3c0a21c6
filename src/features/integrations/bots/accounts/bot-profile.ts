import { Readable } from 'node:stream';
import type { Core } from '../../../../chat/chat-host.js';
import { isSystemName } from '../../../../chat/context/system-ids.js';
import type { Caller } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { botMark, unmarked, type BotChange } from '../../../../model/bots.js';
import type { FileStore } from '../../../messaging/files/file-store.js';
import { botReasons } from '../reasons.js';

/** Sets the display names and pictures of bots. */
export class BotProfiles {
  constructor(private readonly parts: Pick<Core, 'context' | 'profiles'> & { readonly files: FileStore }) {}

  /** The display name gets the mark, because clients show it in place of the username. */
  async set(accountId: string, { displayName, picture }: BotChange): Promise<void> {
    if (displayName === undefined && !picture) return;
    const bot = { accountId, sessionId: '' };
    const name = displayName && unmarked(displayName.trim()).trim();
    if (name && isSystemName(name)) throw new ChatError(botReasons.BOT_NAME_TAKEN);
    await this.parts.profiles.set(bot, {
      displayName: name && `${name} ${botMark}`,
      picture: picture && (await this.upload(bot, picture)),
    });
  }

  /** The file is the bot's, so it outlasts the account of whoever chose it. */
  private async upload(bot: Caller, bytes: Uint8Array): Promise<string> {
    if (bytes.length === 0) return '';
    const { context, files } = this.parts;
    const clientFileId = Buffer.from(context.random(16)).toString('hex');
    const { id } = await files.create(bot, {
      name: 'picture',
      size: bytes.length,
      clientFileId,
      keepDetails: false,
    });
    await files.upload(bot, { fileId: id, offset: 0 }, Readable.from([bytes]));
    return id;
  }
}
