import type { ChatClient } from '../../../src/client/chat-client.js';
import type { Encryption } from '../../../src/client/encryption/encryption.js';

/** `Encryption.of` for code that must not import the library. Throws ClientError. */
export async function encryptionOf(client: ChatClient): Promise<Encryption> {
  return (await client.extend(({ encryption }) => encryption.layer())) as Encryption;
}
