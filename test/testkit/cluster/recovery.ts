import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '../../../harness/deadline.js';
import { connect, type withToken } from '../client/api-client.js';
import { untilAvailable } from '../client/until-available.js';
import { readWeb, uploadWeb } from '../client/web-files.js';

type Caller = ReturnType<typeof withToken>;
type Node = { readonly address: string; readonly webAddress: string };
type Place = Parameters<typeof readWeb>[2];

const target = { case: 'username' as const, value: 'ann' };

/** Sends a file to ann. Its name is also its content, and the message's text. */
export async function sendFile({ address, webAddress }: Node, caller: Caller, name: string): Promise<Place> {
  const client = connect(address);
  const bytes = Buffer.from(name);
  let fileId = '';
  // Nodes that have just started may not reach each other's disks yet.
  await eventually(
    `${name} is uploaded`,
    async () => {
      const { file } = await untilAvailable(() =>
        client.files.createFile({ name, clientFileId: name, size: BigInt(bytes.length) }, caller),
      );
      fileId = file?.id ?? '';
      return uploadWeb(webAddress, caller, { fileId, offset: 0, bytes }).then(
        () => true,
        () => false,
      );
    },
    60_000,
    1_000,
  );
  const request = { target, text: name, clientMessageId: name, fileIds: [fileId] };
  const { message } = await untilAvailable(() => client.messages.sendMessage(request, caller));
  return { fileId, conversationId: message?.conversationId ?? '', seq: message?.seq ?? 0n };
}

export async function contentAt({ webAddress }: Node, caller: Caller, place: Place): Promise<string> {
  return String(await readWeb(webAddress, caller, place));
}

/** Of the conversation with ann, from the first on. Afterwards, the node's own member has them. */
export async function textsAt({ address }: Node, caller: Caller): Promise<string[]> {
  const client = connect(address);
  const { messages } = await untilAvailable(() =>
    client.messages.listMessages({ target, afterSeq: 0n }, caller),
  );
  return messages.map(({ text }) => text);
}

/** The paths of a file's chunks below a folder. */
export async function chunksIn(folder: string, { fileId }: Place): Promise<string[]> {
  const paths = await readdir(folder, { recursive: true });
  return paths
    .filter((path) => new RegExp(`${fileId}-[\\w-]{11}$`).test(path))
    .map((path) => join(folder, path));
}

export async function loseFile(folder: string, place: Place): Promise<void> {
  for (const path of await chunksIn(folder, place)) await rm(path);
}
