import type { ImportGroup, ImportMessages, MessagesOutcome } from '../../../model/imports.js';
import type { GroupCommitBuilder } from '../../../chat/commits/groups/group-commit-builder.js';
import { introduce } from '../../../chat/commits/groups/group-roster.js';
import type { GroupState } from '../../../chat/commits/groups/group-state.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { GroupHandles } from '../../../chat/conversations/group-handles.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';
import { newGroup } from '../../../chat/groups/group-settings.js';
import { foldUsername } from '../../../chat/people/username.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import { CommitTooLarge } from '../../../chat/writer/commit-queue.js';
import type { ConversationWriters } from '../../../chat/writer/conversation-writers.js';
import { announce, rowOf, type ImportedMembers } from './imported-members.js';
import { ImportedRows, noPins, readPins, type ReadyMessage } from './imported-rows.js';
import { importReasons } from './reasons.js';

/** More than a writer puts into one commit, so the change gets a commit of its own and sees no other. */
const alone = 500;

/**
 * Creates groups for the channels of another chat, and appends their history. A group has no members and can't be joined
 * until its history is there (imported-members.ts), so nobody writes into the middle of it.
 */
export class ImportedGroups {
  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly writers: ConversationWriters,
    private readonly handles: GroupHandles,
    private readonly members: ImportedMembers,
  ) {}

  /** Throws HANDLE_TAKEN, CONVERSATION_NOT_FOUND for a deleted group, or an error about a text. */
  async create(
    id: string,
    { title, topic, handle, createTime, creator, archived }: ImportGroup,
  ): Promise<void> {
    const posting = archived ? 'moderators' : 'all';
    const settings = newGroup(
      { title, topic, handle, posting, history: 'all', usernames: [], clientGroupId: '' },
      1,
      0,
    );
    const newcomers = await this.members.enter(id, [creator]);
    await changeGroup(this.writers.group(id), {
      names: [],
      prepare: async () => this.members.requireLiving(newcomers),
      apply: (draft) => {
        if (draft.head) return;
        const time = Math.max(0, Math.min(createTime, draft.now));
        draft.create({ ...settings, handle: '', owners: [], createTime: time });
        for (const one of newcomers) draft.setMember(introduce(draft, one));
        announce(draft, 1, 'created', time);
      },
    });
    // Only now, because a reservation that is left behind closes the head of a group that does not exist.
    const isWanted = (group: GroupState['group']) =>
      handle !== '' && group?.handle === '' && group.owners.length === 0;
    await changeGroup(this.writers.group(id), {
      names: [],
      weight: alone,
      prepare: async (state) => (isWanted(state?.group) ? this.handles.reserve(handle, id) : undefined),
      apply: (draft) => (isWanted(draft.group) ? draft.setGroup({ ...draft.group, handle }) : undefined),
    });
  }

  /** Introduces those of the people whom the group does not know yet. Throws CONVERSATION_NOT_FOUND or IMPORT_TOO_LARGE. */
  async append(
    id: string,
    request: ImportMessages,
    messages: readonly ReadyMessage[],
  ): Promise<MessagesOutcome> {
    const { afterSeq, people } = request;
    const roots = new Set(
      request.messages.map(({ threadSeq }) => threadSeq).filter((seq) => seq > 0 && seq <= afterSeq),
    );
    return optimistically(async () => {
      let pins = noPins;
      const { missing, outcome } = await changeGroup(this.writers.group(id), {
        names: people.map(({ username }) => foldUsername(username)),
        weight: alone,
        threads: [...roots].map((seq) => ({ seq, people: [] })),
        prepare: async () => {
          pins = await readPins(this.context.store, id, messages);
        },
        apply: (draft) => {
          if (!draft.head || draft.head.closed) throw new ChatError('CONVERSATION_NOT_FOUND');
          requireWritable(draft.group);
          if (draft.head.seq !== afterSeq) return { missing: [], outcome: { stored: false, unpinned: 0 } };
          const numbered = people.map((one) => ({ ...one, number: rowOf(draft, one)?.number ?? 0 }));
          const unknown = numbered.filter(({ number }) => number === 0);
          if (unknown.length > 0) return { missing: unknown, outcome: undefined };
          return {
            missing: [],
            outcome: add(draft, messages, new ImportedRows(id, numbered, draft.now, pins)),
          };
        },
      }).catch((cause: unknown) => {
        throw cause instanceof CommitTooLarge
          ? new ChatError(importReasons.IMPORT_TOO_LARGE, { cause })
          : cause;
      });
      await this.members.introduce(id, missing);
      return outcome;
    });
  }
}

function add(
  draft: GroupCommitBuilder,
  messages: readonly ReadyMessage[],
  rows: ImportedRows,
): MessagesOutcome {
  /** The first message of the thread that each new message is in, or begins. */
  const fresh = new Map<number, number>();
  for (const ready of messages) {
    const { message } = ready;
    const plain = rows.record(ready, draft.head?.lastTime ?? 0);
    const mentions = message.mentions.map((one) => rows.numberOf(one)).filter((one) => one !== plain.sender);
    const thread = fresh.get(message.threadSeq) ?? rootOf(draft, message.threadSeq);
    const alsoToGroup = thread > 0 && message.alsoToGroup;
    const { seq, record } = draft.addHistory({ ...plain, mentions, thread, alsoToGroup });
    fresh.set(seq, thread || seq);
    draft.threads.add(seq, record, { addsFollowers: false });
    rows.annotate(seq, message, record);
  }
  rows.finish({ put: (place, record) => draft.putRow(place.key, place.table.encode(record)) });
  return { stored: true, unpinned: rows.unpinned };
}

/** The first message of the thread that a stored message begins, or was moved into since; 0: it can have none. */
function rootOf({ threads }: GroupCommitBuilder, seq: number): number {
  const named = threads.message(seq);
  const root = named && threads.message(named.record.thread || seq);
  return root?.record.thread === 0 && root.record.event === '' ? root.seq : 0;
}
