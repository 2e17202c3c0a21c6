import { timestampMs, type Timestamp } from '@bufbuild/protobuf/wkt';
import { ImportService } from '../../../api/holdfast/v1/import_pb.js';
import type * as api from '../../../api/holdfast/v1/import_pb.js';
import type { ImportPlace, ImportedAccount } from '../../../model/imports.js';
import { admin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { ImportStore } from './import-store.js';

const { method } = ImportService;

export const importRoutes: Routes<{ readonly imports: ImportStore }> = [
  unary(method.importPeople, 'long', admin, async (call, request, actor) => {
    const { outcomes, marked, maxFileBytes } = await call.chat.imports.as(actor).people(request);
    return {
      outcomes: outcomes.map((one) => ({ ...one, account: one })),
      marked: marked.map(({ mark, ...account }) => ({ mark, account })),
      maxFileBytes,
    };
  }),

  unary(method.getImported, 'read', admin, async (call, request, actor) => {
    const wanted = {
      place: decodePlace(request.place),
      afterSeq: Number(request.afterSeq),
      handles: request.handles,
    };
    const part = await call.chat.imports.as(actor).get(wanted);
    return { ...part, extras: part.extras.map((one) => ({ ...one, editTime: one.editTime || null })) };
  }),

  unary(method.importGroup, 'change', admin, async (call, request, actor) => {
    const { title, topic, handle, archived } = request;
    await call.chat.imports.as(actor).group({
      title,
      topic,
      handle,
      archived,
      place: decodePlace(request.place),
      createTime: decodeTime(request.createTime),
      creator: decodeAccount(request.creator),
    });
    return {};
  }),

  unary(method.importFile, 'long', { ...admin, bulk: true }, async (call, request, actor) => {
    const { source, key, name, data } = request;
    return call.chat.imports.as(actor).file({
      source,
      key,
      name,
      data,
      owner: decodeAccount(request.owner),
      size: Number(request.size),
      offset: Number(request.offset),
    });
  }),

  unary(method.importEmoji, 'long', admin, async (call, request, actor) => {
    return call.chat.imports.as(actor).emoji(request);
  }),

  unary(method.importMessages, 'long', admin, async (call, request, actor) => {
    return call.chat.imports.as(actor).messages({
      place: decodePlace(request.place),
      afterSeq: Number(request.afterSeq),
      people: request.people.map(decodeAccount),
      messages: request.messages.map((message) => ({
        id: message.id,
        author: message.author,
        createTime: decodeTime(message.createTime),
        editTime: decodeTime(message.editTime),
        text: message.text,
        threadSeq: Number(message.threadSeq),
        alsoToGroup: message.alsoToGroup,
        pinned: message.pinned,
        reactions: message.reactions,
        fileIds: message.fileIds,
        mentions: message.mentions,
      })),
    });
  }),

  unary(method.importChanges, 'long', admin, async (call, request, actor) => {
    const { reactions, text, validateOnly, fileId, fileName } = request;
    return call.chat.imports.as(actor).changes({
      reactions,
      text,
      validateOnly,
      place: decodePlace(request.place),
      seq: Number(request.seq),
      people: request.people.map(decodeAccount),
      editTime: decodeTime(request.editTime),
      file: fileId === '' ? undefined : { id: fileId, name: fileName },
    });
  }),

  unary(method.importMembers, 'long', admin, async (call, request, actor) => {
    const { finish, open, archive, validateOnly, only } = request;
    return call.chat.imports.as(actor).members({
      finish,
      open,
      archive,
      validateOnly,
      only,
      place: decodePlace(request.place),
      members: request.members.map(({ account, moderator }) => ({ ...decodeAccount(account), moderator })),
      ownSeq: Number(request.ownSeq),
      readSeq: Number(request.readSeq),
    });
  }),
];

function decodeAccount(account: api.ImportedAccount | undefined): ImportedAccount {
  return { accountId: account?.accountId ?? '', username: account?.username ?? '' };
}

function decodePlace(place: api.ImportPlace | undefined): ImportPlace {
  const { source = '', key = '', pair = [], mergeInto = '' } = place ?? {};
  return { source, key, pair: pair.map(decodeAccount), mergeInto };
}

/** 0 for none. */
function decodeTime(time: Timestamp | undefined): number {
  return time ? timestampMs(time) : 0;
}
