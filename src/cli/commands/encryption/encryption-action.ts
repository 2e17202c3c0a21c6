import type { Command } from 'commander';
import { encryptionOf } from '../../../client-node/node-encryption.js';
import type { ChatClient } from '../../../client/chat-client.js';
import type { Encryption } from '../../../client/encryption/encryption.js';
import { act, examples } from '../../session/command.js';
import type { CliSession } from '../../session/session.js';

export type EncryptionUser = {
  readonly session: CliSession;
  readonly client: ChatClient;
  readonly encryption: Encryption;
};

/** Makes commands below `encryption`. Each has examples. */
export function commandsOf(parent: Command) {
  return (name: string, description: string, ...lines: readonly string[]): Command =>
    parent
      .command(name)
      .description(description)
      .addHelpText('after', examples(...lines.map((line) => `holdfast encryption ${line}`)));
}

type KeyAction<Options> = (user: EncryptionUser, args: readonly string[], options: Options) => Promise<void>;

/** Like `act`, for a command that needs the keys. */
export function withKeys<Options extends object>(action: KeyAction<Options>) {
  return act<Options>(async (session, args, options) => {
    const { client } = await session.loggedIn();
    await action({ session, client, encryption: await encryptionOf(client) }, args, options);
  });
}
