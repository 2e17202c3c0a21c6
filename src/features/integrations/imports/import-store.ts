import type { Core } from '../../../chat/chat-host.js';
import {
  importLimits,
  type ImportMembers,
  type ImportMessages,
  type ImportTarget,
} from '../../../model/imports.js';
import type { AccountDecisions } from '../../workspace/admin/account-decisions.js';
import { lruCache } from '../../../chat/concurrency/lru-cache.js';
import { isGroupId, isId, requireUnencrypted } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { EmailInvitations } from '../../identity/email-invitations/email-invitations.js';
import type { EmojiStore } from '../../messaging/emoji/emoji-store.js';
import { tables } from '../../../chat/tables/tables.js';
import { Staff, type Actor } from '../../../chat/service/staff.js';
import { requireFinished } from '../../../chat/store-access/import-state.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { FileOptions } from '../../messaging/files/file-options.js';
import { DepartedMembers } from './departed-members.js';
import { forEach } from './existing-profile.js';
import { checkAccounts, checkMessages, checkChanges, hashOfKey, requireValid } from './import-checks.js';
import { ImportedChanges } from './imported-changes.js';
import { ImportedDirects } from './imported-directs.js';
import { ImportedFiles } from './imported-files.js';
import { ImportedGroups } from './imported-groups.js';
import { ImportedMembers } from './imported-members.js';
import { readImported } from './imported-part.js';
import { ImportedPeople } from './imported-people.js';
import type { ReadyMessage } from './imported-rows.js';
import { MergedGroups } from './merged-groups.js';
import { UnclaimedAccounts } from './unclaimed-accounts.js';

type Dependencies = Pick<
  Core,
  'context' | 'attachments' | 'handles' | 'members' | 'profiles' | 'service' | 'writers'
> & {
  readonly decisions: AccountDecisions;
  readonly emailInvitations: EmailInvitations;
  readonly emoji: EmojiStore;
};

/** Milliseconds for which one entry of the audit log stands for somebody's import. */
const loggedFor = 3_600_000;

/** Takes in the history of another chat while the service is in use (docs/development/design/backups.md#importing-from-other-chats). */
export class ImportStore {
  private readonly people: ImportedPeople;
  private readonly members: ImportedMembers;
  private readonly unclaimed: UnclaimedAccounts;
  private readonly departed: DepartedMembers;
  private readonly groups: ImportedGroups;
  private readonly merges: MergedGroups;
  private readonly directs: ImportedDirects;
  private readonly changes: ImportedChanges;
  private readonly files: ImportedFiles;
  private readonly logged = lruCache<string, number>(100);

  constructor(
    private readonly parts: Dependencies,
    files: FileOptions,
  ) {
    const { context, writers } = parts;
    this.people = new ImportedPeople(context, parts.service, parts.decisions, parts.profiles);
    this.unclaimed = new UnclaimedAccounts(context.store, parts.decisions);
    this.members = new ImportedMembers(context, writers);
    this.departed = new DepartedMembers(context, writers, parts.members);
    this.groups = new ImportedGroups(context, writers, parts.handles, this.members);
    this.merges = new MergedGroups(context, writers, parts.handles);
    this.directs = new ImportedDirects(context);
    this.changes = new ImportedChanges(context, this.members, parts.attachments);
    this.files = new ImportedFiles(context, files);
  }

  /** The methods throw ADMINISTRATORS_ONLY or SERVICE_OWNERS_ONLY: whoever imports can write in anybody's name. */
  as(actor: Actor): ImportTarget {
    const { context, handles } = this.parts;
    return {
      people: async ({ source, people, marks = [], validateOnly }) => {
        await this.authorize(actor, source, !validateOnly);
        requireValid(people.length <= importLimits.people && marks.length <= importLimits.marks);
        const settled = await forEach(people, async (one) =>
          this.people.settle(actor, source, one, validateOnly),
        );
        const outcomes = await this.unclaimed.restrict(actor, { source, people, validateOnly }, settled);
        const addresses = outcomes.flatMap(({ state, accountId }, i) => {
          const email = people[i]?.email ?? '';
          return email !== '' && (state === 'new' || state === 'known') ? [[accountId, email] as const] : [];
        });
        if (!validateOnly) await this.parts.emailInvitations.noteAddresses(new Map(addresses));
        return {
          outcomes,
          marked: await this.people.withMarks(source, marks),
          maxFileBytes: this.files.maxBytes,
        };
      },
      get: async (request) => {
        await this.authorize(actor, request.place.source, false);
        requireValid(request.handles.length <= importLimits.handles);
        return readImported(
          context.store,
          handles,
          await this.merges.destinationOf(request.place, true),
          request,
        );
      },
      group: async (request) => {
        await this.authorize(actor, request.place.source, true);
        checkAccounts([request.creator]);
        requireValid(request.place.key !== '' && Number.isSafeInteger(request.createTime));
        const { id, merged } = await this.merges.destinationOf(request.place, true);
        if (!merged && request.place.mergeInto) {
          requireUnencrypted(await handles.require(request.place.mergeInto));
          throw new ChatError('GROUP_NOT_FOUND');
        }
        await (merged ? this.merges.merge(id, request) : this.groups.create(id, request));
      },
      file: async (request) => {
        await this.authorize(actor, request.source, true);
        return this.files.store(request);
      },
      emoji: async (request) => {
        await this.authorize(actor, request.source, request.fileId !== '');
        return { existed: await this.parts.emoji.addImported(request, request.ownerId) };
      },
      messages: async (request) => {
        await this.authorize(actor, request.place.source, true);
        const { id } = await this.merges.destinationOf(request.place, false);
        checkMessages(request);
        const messages = await this.attach(id, request);
        return (isGroupId(id) ? this.groups : this.directs).append(id, request, messages);
      },
      changes: async (request) => {
        await this.authorize(actor, request.place.source, !request.validateOnly);
        checkChanges(request);
        const { id } = await this.merges.destinationOf(request.place, request.validateOnly);
        return this.changes.apply(id, request);
      },
      members: async (request) => {
        await this.authorize(actor, request.place.source, !request.validateOnly);
        return this.addMembers(request);
      },
    };
  }

  private async addMembers(request: ImportMembers) {
    const { place, members, readSeq, validateOnly, only = [] } = request;
    const { id, merged } = await this.merges.destinationOf(place, validateOnly);
    checkAccounts(members, importLimits.people);
    requireValid(Number.isSafeInteger(readSeq));
    const none = { added: 0, there: 0, gone: 0, refused: 0 };
    if (only.length > 0) {
      requireValid(isGroupId(id) && members.length === 0 && only.every((one) => isId(one)));
      if (merged) return { ...none, others: await this.merges.others(id, new Set(only)) };
      return { ...none, removed: await this.departed.remove(id, new Set(only), validateOnly) };
    }
    if (isGroupId(id)) return this.members.add(id, request, merged);
    if (!validateOnly) await this.directs.markRead(id, place.pair, readSeq);
    return none;
  }

  private async attach(id: string, { people, messages }: ImportMessages): Promise<readonly ReadyMessage[]> {
    const withFiles = messages.filter(({ fileIds }) => fileIds.length > 0);
    const attached = await forEach(withFiles, async (message) => {
      const owner = people[message.author]?.accountId ?? '';
      return [
        message,
        await this.parts.attachments.attach({ accountId: owner }, id, message.fileIds),
      ] as const;
    });
    const files = new Map(attached);
    return messages.map((message) => ({ message, files: files.get(message) ?? [] }));
  }

  /** `writes`: the call changes something, so the audit log has to say who imports. */
  private async authorize(actor: Actor, source: string, writes: boolean): Promise<void> {
    const { context, service } = this.parts;
    const [staff, marker] = await read(context.store, [tables.staff.at(), tables.importMarker.at()]);
    new Staff(staff?.record).requireOwner(actor);
    requireFinished(marker);
    const name = hashOfKey(source, actor.kind === 'account' ? actor.accountId : `operator ${actor.name}`);
    if (!writes || context.elapsed() - (this.logged.get(name) ?? -Infinity) < loggedFor) return;
    await service.change({ apply: (draft) => draft.log(actor, { action: 'import.run', before: source }) });
    this.logged.set(name, context.elapsed());
  }
}
