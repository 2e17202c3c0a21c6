import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import { createClient } from '@connectrpc/connect';
import type { CallOptions, Client } from '@connectrpc/connect';
import { ImportService } from '../../api/holdfast/v1/import_pb.js';
import { personStates } from '../../model/imports.js';
import type * as model from '../../model/imports.js';
import { decodeTime } from '../codec/decode-time.js';
import type { ExtensibleClient, Failover } from '../transport/failover.js';

/** An import is long, and waits for a cluster that elects a leader. */
const rules = { deadline: 60_000, patience: 30_000 };

/** The API's methods that take in another chat's history. They throw the same errors as the methods of `ChatClient`. */
export class ImportClient implements model.ImportTarget {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(
    calls: Failover,
    private readonly signal: AbortSignal | undefined,
  ) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient, signal?: AbortSignal): ImportClient {
    return client.extend((calls) => new ImportClient(calls, signal));
  }

  async people(request: model.ImportPeople): Promise<model.PeopleOutcome> {
    const query = { ...request, people: [...request.people], marks: [...(request.marks ?? [])] };
    const reply = await this.call((imports, call) => imports.importPeople(query, call));
    return {
      outcomes: reply.outcomes.map(({ state, account, canOwn }) => ({
        state: personStates[state - 1] ?? 'taken',
        accountId: account?.accountId ?? '',
        username: account?.username ?? '',
        canOwn,
      })),
      marked: reply.marked.map(({ mark, account }) => ({
        mark,
        accountId: account?.accountId ?? '',
        username: account?.username ?? '',
      })),
      maxFileBytes: Number(reply.maxFileBytes),
    };
  }

  async get({ place, afterSeq, handles }: model.GetImported): Promise<model.ImportedPart> {
    const query = { place: encodePlace(place), afterSeq: BigInt(afterSeq), handles: [...handles] };
    const reply = await this.call((imports, call) => imports.getImported(query, call));
    const { closed, handle, finished, open, ids } = reply;
    return {
      ...{ closed, handle, finished, open, ids },
      headSeq: Number(reply.headSeq),
      lastTime: decodeTime(reply.lastTime),
      throughSeq: Number(reply.throughSeq),
      ownSeq: Number(reply.ownSeq),
      seqs: reply.seqs.map(Number),
      extras: reply.extras.map(({ seq, reactions, files, pinned, editTime }) => ({
        seq: Number(seq),
        reactions,
        files,
        pinned,
        editTime: editTime ? decodeTime(editTime) : 0,
      })),
    };
  }

  async group(request: model.ImportGroup): Promise<void> {
    const query = {
      ...request,
      place: encodePlace(request.place),
      createTime: timestampFromMs(request.createTime),
    };
    await this.call((imports, call) => imports.importGroup(query, call));
  }

  async emoji(request: model.ImportEmoji): Promise<{ readonly existed: boolean }> {
    const { existed } = await this.call((imports, call) => imports.importEmoji(request, call));
    return { existed };
  }

  async file(request: model.ImportFile): Promise<model.FileOutcome> {
    const query = { ...request, size: BigInt(request.size), offset: BigInt(request.offset) };
    const { fileId, storedBytes, complete } = await this.call((imports, call) =>
      imports.importFile(query, call),
    );
    return { fileId, storedBytes: Number(storedBytes), complete };
  }

  async messages({
    place,
    afterSeq,
    people,
    messages,
  }: model.ImportMessages): Promise<model.MessagesOutcome> {
    const query = {
      place: encodePlace(place),
      afterSeq: BigInt(afterSeq),
      people: [...people],
      messages: messages.map(encodeMessage),
    };
    const { stored, unpinned } = await this.call((imports, call) => imports.importMessages(query, call));
    return { stored, unpinned };
  }

  async changes({ file, ...request }: model.ImportChanges): Promise<model.ChangesOutcome> {
    const query = {
      ...request,
      place: encodePlace(request.place),
      seq: BigInt(request.seq),
      people: [...request.people],
      reactions: request.reactions.map(encodeReaction),
      editTime: timestampFromMs(request.editTime),
      ...(file && { fileId: file.id, fileName: file.name }),
    };
    const { added, there, edited, fileAdded, missingFiles } = await this.call((imports, call) =>
      imports.importChanges(query, call),
    );
    return { added, there, edited, fileAdded, missingFiles };
  }

  async members(request: model.ImportMembers): Promise<model.MembersOutcome> {
    const query = {
      ...request,
      place: encodePlace(request.place),
      members: request.members.map(({ moderator, ...account }) => ({ account, moderator })),
      ownSeq: BigInt(request.ownSeq),
      readSeq: BigInt(request.readSeq),
      only: [...(request.only ?? [])],
    };
    const { added, there, gone, refused, removed } = await this.call((imports, call) =>
      imports.importMembers(query, call),
    );
    return { added, there, gone, refused, removed };
  }

  private async call<T>(
    act: (imports: Client<typeof ImportService>, call: CallOptions) => Promise<T>,
  ): Promise<T> {
    const { signal } = this;
    return this.#calls.repeat(({ transport }, call) => act(createClient(ImportService, transport), call), {
      ...rules,
      signal,
    });
  }
}

function encodePlace(place: model.ImportPlace) {
  return { ...place, pair: [...place.pair] };
}

function encodeReaction({ emoji, people }: model.ImportedReaction) {
  return { emoji, people: [...people] };
}

function encodeMessage(message: model.ImportedMessage) {
  const { id, author, text, alsoToGroup, pinned, editTime } = message;
  return {
    id,
    author,
    text,
    alsoToGroup,
    pinned,
    createTime: timestampFromMs(message.createTime),
    threadSeq: BigInt(message.threadSeq),
    reactions: message.reactions.map(encodeReaction),
    fileIds: [...message.fileIds],
    mentions: [...message.mentions],
    ...(editTime > 0 && { editTime: timestampFromMs(editTime) }),
  };
}
