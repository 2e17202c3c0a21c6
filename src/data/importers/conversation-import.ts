import { fileNote, type ImportTarget, type ImportedAccount } from '../../model/imports.js';
import { mentionedIn } from '../../model/markup/mentions.js';
import type { Accounts, ConversationPlan } from './conversation-plan.js';
import { ConversationSender } from './conversation-sender.js';
import type { FileTransfer } from './file-transfer.js';
import { addLateFiles, notedName } from './late-files.js';
import {
  countOf,
  keptReactions,
  most,
  partBytes,
  partsOf,
  someOf,
  type Changed,
  type Part,
  type Reaction,
} from './message-parts.js';
import type { RemoteLog } from './remote-log.js';
import { idOf } from './seq-table.js';
import type { Omissions } from './source/omissions.js';
import type { FormerKeys, Names, Source, SourceFile, SourceMessage } from './source/source.js';
import type { Refusal, Tally, Why } from './tally.js';

export type ImportDependencies = {
  readonly target: ImportTarget;
  readonly source: Source;
  readonly accounts: Accounts;
  readonly names: Names;
  readonly formerKeys: FormerKeys;
  readonly files: FileTransfer;
  readonly omissions: Omissions;
  readonly dryRun: boolean;
  readonly now: number;
  /** Of the newest message or edit in the whole export. */
  readonly exportTime: number;
};

/** `isBeside`: the history of a direct conversation is in a group. `why`: it is left out. */
export type Outcome = {
  readonly result: 'added' | 'there' | 'leftOut';
  readonly isBeside: boolean;
  readonly why?: Refusal | 'no_messages';
};

/** `notes`: lines for the message's text, about files that it can't have. */
type Files = { readonly fileIds: readonly string[]; readonly notes: readonly string[] };
type Waiting = {
  readonly part: Part;
  readonly reactions: readonly Reaction[];
  readonly files: Promise<Files> | undefined;
};

/** Messages whose files are transferred at the same time, and messages that wait behind them. */
const ahead = { transfers: 4, messages: 2_000 };
/** Milliseconds by which the clock of the other chat may be ahead. */
const clockSlack = 86_400_000;
const maxPins = 100;

/** Decides what becomes of each message of one conversation, and counts it. Takes them in the order of their times. */
export class ConversationImport {
  private readonly tally: Tally;
  private readonly waiting: Waiting[] = [];
  private transfers = 0;
  /** The keys of the messages with the time of the last one, and their contents. */
  private readonly alike = new Map<string, string[]>();
  private time = 0;
  /** By `thread`: the ids of first messages that have the key of an earlier message. */
  private readonly roots = new Map<string | undefined, Buffer>();
  private readonly members: ReadonlyMap<string, ImportedAccount>;

  private constructor(
    private readonly parts: ImportDependencies,
    readonly plan: ConversationPlan,
    private readonly sender: ConversationSender | undefined,
    private readonly refusal: Refusal | undefined,
  ) {
    this.tally = plan.tally;
    this.members = new Map(plan.members.map((one) => [one.username.toLowerCase(), one]));
  }

  static async open(parts: ImportDependencies, plan: ConversationPlan): Promise<ConversationImport> {
    const sender = plan.refusal
      ? undefined
      : await ConversationSender.open(parts.target, plan, parts.dryRun, parts.exportTime);
    return sender?.refusal
      ? new ConversationImport(parts, plan, undefined, sender.refusal)
      : new ConversationImport(parts, plan, sender, plan.refusal);
  }

  async take(written: SourceMessage): Promise<void> {
    const message = this.withStoredKeys(written);
    const { tally, sender } = this;
    const { source, names, now } = this.parts;
    const author = this.find(message.author);
    if (!sender) return tally.leaveMessage(message, this.refusal ?? 'closed');
    sender.notice(message.key);
    if (typeof author === 'string') return tally.leaveMessage(message, author);
    const id = this.idOf(message);
    if (!id) return tally.leaveMessage(message, 'twice');
    const createTime = Math.floor(message.time / 1_000);
    if (createTime > now + clockSlack) return tally.leaveMessage(message, 'future');
    if (message.text.length > most.textBytes) return tally.leaveMessage(message, 'too_long');
    const text = source.convert(message.text, names, this.plan.key).toWellFormed();
    if (Buffer.byteLength(text) > most.textBytes) return tally.leaveMessage(message, 'too_long');
    const { deleted = false } = message;
    const listed = deleted ? [] : (message.files ?? []);
    const files = listed.filter(({ gone }) => !gone);
    for (const { gone, name, key } of listed)
      if (gone) tally.leave('files', 'file_gone', 1, { name: name || key });
    if (text.trim() === '' && !deleted && files.length === 0)
      return tally.leaveMessage({ ...message, files: [] }, 'empty');
    const isNew = !sender.has(id);
    if (isNew && sender.isArchived) return tally.leaveMessage({ ...message, files }, 'archived_here');
    const root =
      message.root === undefined || deleted
        ? undefined
        : (this.roots.get(message.thread) ?? idOf(message.root));
    tally.keep('messages', isNew);
    if (deleted) tally.leaveExtras(message);
    const reactions =
      message.reactions && !deleted
        ? keptReactions(message.reactions, names.emoji, (key) => this.find(key), tally)
        : [];
    const editTime = Math.max(0, Math.min(message.editTime ?? 0, now));
    const pinned = isNew && message.pinned === true && !deleted && this.countPin();
    const part: Part = {
      id,
      author,
      createTime,
      text,
      root,
      pinned,
      editTime,
      alsoToGroup: message.alsoToGroup ?? false,
      reactions: someOf(reactions, 0, most.reactions),
      fileIds: [],
      mentions:
        this.plan.direct || !isNew ? [] : mentionedIn(text).flatMap((name) => this.members.get(name) ?? []),
    };
    const first = files.slice(0, most.files);
    if (isNew) await this.enqueue(sender, part, reactions, first);
    else if (!deleted)
      await this.update(
        sender,
        sender.pass(id, root),
        id,
        { ...message, files: first },
        { ...part, reactions },
      );
    if (files.length > most.files) await this.takeFurtherFiles(sender, part, files);
  }

  async finish(): Promise<Outcome> {
    const { sender, plan } = this;
    if (!sender) {
      const why = this.refusal ?? 'closed';
      plan.tally.leave('members', why, plan.direct ? 0 : plan.members.length);
      return { result: 'leftOut', isBeside: false, why };
    }
    while (this.waiting.length > 0) await this.sendNext(sender);
    await sender.finish();
    const { added, there } = plan.tally.counts.messages;
    // A direct conversation begins with its first message.
    if (plan.direct && added + there === 0) return { result: 'leftOut', isBeside: false, why: 'no_messages' };
    const isNew = plan.direct ? there === 0 : !sender.wasFinished;
    return { result: isNew ? 'added' : 'there', isBeside: sender.isBeside };
  }

  /** The messages of a renamed person keep the keys of the first name, unless they are stored under another one. */
  private withStoredKeys(message: SourceMessage): SourceMessage {
    const {
      source: { rekey },
      formerKeys,
    } = this.parts;
    if (!rekey || formerKeys.size === 0) return message;
    const stored = (key: string): string => {
      const former = rekey.message(key, formerKeys);
      return [key, ...former].find((one) => this.sender?.has(idOf(one))) ?? former[0] ?? key;
    };
    return { ...message, key: stored(message.key), root: message.root && stored(message.root) };
  }

  /** Files that do not fit into the message's commit follow in messages that a later run looks for one by one. */
  private async takeFurtherFiles(
    sender: ConversationSender,
    first: Part,
    files: readonly SourceFile[],
  ): Promise<void> {
    const { parts, tally } = this;
    const bare = { ...first, text: '', editTime: 0, pinned: false, reactions: [], mentions: [] };
    for (let at = most.files; at < files.length; at += most.files) {
      const id = idOf(`${first.id.toString('hex')} files ${at}`);
      const some = files.slice(at, at + most.files);
      if (sender.has(id))
        await addLateFiles({ ...parts, tally, log: sender.pass(id, first.root) }, id, first.author, some);
      else await this.enqueue(sender, { ...bare, id }, [], some);
    }
  }

  private async enqueue(
    sender: ConversationSender,
    part: Part,
    reactions: readonly Reaction[],
    files: readonly SourceFile[],
  ): Promise<void> {
    this.tally.keep('reactions', true, countOf(reactions));
    const transfer = files.length > 0 ? this.transfer(files, part.author) : undefined;
    // It is awaited in its turn.
    transfer?.catch(() => undefined);
    this.transfers += Number(transfer !== undefined);
    this.waiting.push({ part, reactions, files: transfer });
    while (
      this.waiting[0] &&
      (!this.waiting[0].files || this.transfers >= ahead.transfers || this.waiting.length > ahead.messages)
    )
      await this.sendNext(sender);
  }

  private async sendNext(sender: ConversationSender): Promise<void> {
    const next = this.waiting.shift();
    if (!next) return;
    let { part } = next;
    if (next.files) {
      const { fileIds, notes } = await next.files;
      this.transfers -= 1;
      part = { ...part, fileIds, text: [part.text, ...notes].filter((line) => line !== '').join('\n') };
    }
    await sender.add(partsOf(part), next.reactions);
  }

  /** Undefined if the message has come before. Two messages with the same key differ by their contents. */
  private idOf({ key, time, text, files, root, thread }: SourceMessage): Buffer | undefined {
    if (time !== this.time) this.alike.clear();
    this.time = time;
    const content = files ? text + files.map((file) => file.key).join() : text;
    const before = this.alike.get(key) ?? [];
    const position = [...before, content].indexOf(content);
    const id = idOf(position === 0 ? key : `${key}\n${position}`);
    if (position > 0 && thread !== undefined && root === undefined) this.roots.set(thread, id);
    if (position < before.length) return undefined;
    this.alike.set(key, [...before, content]);
    return id;
  }

  private find(key: string): ImportedAccount | Why {
    const account = this.parts.accounts.get(key);
    if (!account) return 'account_deleted';
    return this.plan.direct && !this.members.has(account.username.toLowerCase()) ? 'outsider' : account;
  }

  /** Returns whether there is room for the pin. */
  private countPin(): boolean {
    const { added, there } = this.tally.counts.pins;
    if (added + there < maxPins) this.tally.keep('pins', true);
    else this.tally.leave('pins', 'too_many');
    return added + there < maxPins;
  }

  /** A message that is there already gets the files, reactions and text that a newer export has, but no pin. */
  private async update(
    sender: ConversationSender,
    log: RemoteLog,
    id: Buffer,
    { files, pinned }: SourceMessage,
    changed: Changed & Pick<Part, 'author'>,
  ) {
    const { tally, parts } = this;
    // Files are no news: who could read their message could open them in the other chat.
    if (files?.length) await addLateFiles({ ...parts, tally, log }, id, changed.author, files);
    const stored = log.extrasOf(id);
    if (pinned && stored.pinned) tally.keep('pins', false);
    else if (pinned) tally.leave('pins', 'message_there');
    const count = countOf(changed.reactions);
    const isNewer = Math.floor(changed.editTime / 1_000) > stored.editSeconds;
    const isEdited = isNewer && Buffer.byteLength(changed.text) <= partBytes;
    if (isNewer && !isEdited) parts.omissions.add('edits', this.plan.label);
    if (count <= stored.reactions && !isEdited) return tally.keep('reactions', false, count);
    if (sender.isArchived) {
      tally.keep('reactions', false, Math.min(count, stored.reactions));
      return tally.leave('reactions', 'archived_here', Math.max(0, count - stored.reactions));
    }
    const change = async (validateOnly: boolean) =>
      log.change(id, { ...changed, text: isEdited ? changed.text : '' }, validateOnly);
    const trial = sender.hasDeparted ? await change(true) : undefined;
    if (trial && (trial.added > 0 || trial.edited)) await sender.beforeNews();
    const { added, there, edited } = await change(parts.dryRun);
    tally.keep('reactions', true, added);
    tally.keep('reactions', false, there);
    tally.leave('reactions', 'with_message', count - added - there);
    tally.edited += Number(edited);
  }

  private async transfer(all: readonly SourceFile[], author: ImportedAccount): Promise<Files> {
    const { files, dryRun } = this.parts;
    const fileIds = new Set<string>();
    const notes: string[] = [];
    for (const file of all) {
      const why = files.obstacle(file);
      const stored = why ? { why } : dryRun ? { fileId: file.key } : await files.store(file, author);
      if ('why' in stored) {
        this.tally.leave('files', stored.why, 1, { name: file.name, place: file.path });
        notes.push(fileNote(notedName(file)));
      } else if (fileIds.has(stored.fileId)) this.tally.leave('files', 'twice', 1, { name: file.name });
      else {
        fileIds.add(stored.fileId);
        this.tally.keep('files', true);
      }
    }
    return { fileIds: [...fileIds], notes };
  }
}
