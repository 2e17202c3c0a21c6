// An upload has three steps: get an address, send the content there, and share the file. No node remembers anything between them.

import { createHash, randomUUID } from 'node:crypto';
import { ChatError } from '../../chat/errors/chat-error.js';
import { maxFiles } from '../../model/file-name.js';
import { PayloadPart } from '../../model/slack/payload-part.js';
import { listIn } from './arguments.js';
import { sendPost } from './chat-methods.js';
import { idOf, slackId } from './ids.js';
import { channelOf } from './lookup.js';
import { fileJson } from './message-json.js';
import { SlackError, type SlackCall } from './method.js';
import { parsePost } from './parse-post.js';
import { settle } from './settle.js';

export const uploadPath = '/slack/api/upload/';

export async function getUploadUrl({ call, caller, args, origin }: SlackCall): Promise<object> {
  const name = args.text('filename');
  if (name === '' || !/^\d{1,15}$/.test(args.text('length'))) throw new SlackError('invalid_arguments');
  const file = { name, size: args.number('length'), clientFileId: randomUUID(), keepDetails: false };
  return settle(async () => {
    const { id } = await call.chat.files.create(caller, file);
    return {
      file_id: slackId('F', id),
      upload_url: origin + uploadPath + (await call.chat.files.createUploadLink(caller, id)),
    };
  });
}

export async function completeUpload(request: SlackCall): Promise<object> {
  const { call, caller, args, origin } = request;
  const [channel, ...others] = new Set([...listIn(args, 'channel_id'), ...listIn(args, 'channels')]);
  const fileIds = args.parts('files').map((file) => idOf('F', file.text('id')) ?? '');
  if (fileIds.length === 0 || fileIds.length > maxFiles || others.length > 0)
    throw new SlackError('invalid_arguments');
  if (channel === undefined) {
    const files = await Promise.all(fileIds.map(async (fileId) => call.chat.files.get(caller, { fileId })));
    if (!files.every(({ complete }) => complete)) throw new ChatError('FILE_INCOMPLETE');
    return { files: files.map((file) => fileJson(file, undefined, origin)) };
  }
  const conversation = await channelOf(request, channel);
  const text = args.text('initial_comment');
  const post = await parsePost(text === '' ? request : { ...request, args: new PayloadPart({ text }) });
  const id = createHash('sha256').update(fileIds.join(' ')).digest('base64url');
  const message = await sendPost(request, conversation, { ...post, id, fileIds });
  return { files: (message.files ?? []).map((file) => fileJson(file, message, origin)) };
}
