import { importLimits, type ImportTarget } from '../../model/imports.js';
import type { ConversationPlan } from './conversation-plan.js';
import { MessageBatch, sendSplitting } from './message-batch.js';
import { countOf, most, someOf, type Part, type Reaction } from './message-parts.js';
import { PlanError } from './people-plan.js';
import { RemoteLog } from './remote-log.js';
import { idOf } from './seq-table.js';
import type { Refusal } from './tally.js';

/** How often others may write between reading a conversation's end and appending to it. */
const attempts = 200;

/**
 * Sends one conversation's messages in commits, and then its members. While one commit is on its way, the next one is
 * filled. Each is valid only after the message that was last when it was built, so nothing is stored twice, whatever is
 * repeated. In a dry run, it only reads.
 */
export class ConversationSender {
  private batch = new MessageBatch();
  private sending: Promise<void> = Promise.resolve();
  /** The group exists, and has its handle. */
  private isCreated = false;
  /** An earlier import has completed the group. */
  readonly wasFinished: boolean;
  /** Members by an earlier import whom the private channel no longer has; 'all': nobody else is in the group. */
  private departed: readonly string[] | 'all' = [];
  /**
   * The private group may have the history of another channel with this name, until the export shows the group's first
   * imported message. A later message proves nothing: an earlier run with this export may have added it.
   */
  private isInDoubt: boolean;
  /** The private group has a later export's messages, so this export's list of members neither removes nor adds anybody. */
  private isOutdated = false;

  private constructor(
    private readonly target: ImportTarget,
    private readonly plan: ConversationPlan,
    private readonly dryRun: boolean,
    private readonly direct: RemoteLog | undefined,
    private readonly group: RemoteLog,
  ) {
    this.wasFinished = group.finished && !plan.group.mergeInto;
    this.isInDoubt = plan.isKnownByName && !group.open && !group.merged && group.firstSeq > 0;
  }

  static async open(
    target: ImportTarget,
    plan: ConversationPlan,
    dryRun: boolean,
    exportTime: number,
  ): Promise<ConversationSender> {
    const direct = plan.direct && (await new RemoteLog(target, plan.direct).refresh());
    const group = new RemoteLog(target, plan.group);
    if (!direct || direct.ownSeq > 0) await group.refresh();
    const sender = new ConversationSender(target, plan, dryRun, direct, group);
    if (plan.group.mergeInto && !dryRun && !sender.refusal) await sender.create();
    if (!plan.isPrivate || direct || group.headSeq === 0 || sender.refusal) return sender;
    if (group.merged) plan.tally.newReaders = (await sender.compareMembers(true)).others ?? [];
    else if (sender.wasFinished && exportTime < group.importedTime) sender.isOutdated = true;
    else
      sender.departed = await sender.removeOthers(true).catch((error: unknown) => {
        if (error instanceof Error && 'reason' in error && error.reason === 'LAST_MEMBER')
          return 'all' as const;
        throw error;
      });
    return sender;
  }

  /** Why the conversation here takes nothing. A channel may have become private since an earlier import (G11). */
  get refusal(): Refusal | undefined {
    if ((this.direct?.closed ?? false) || this.group.closed) return 'closed';
    if (this.departed === 'all') return 'others_here';
    return this.plan.isPrivate && this.group.open ? 'open_here' : undefined;
  }

  /** An archived group takes nothing new, except for files that its messages miss. */
  get isArchived(): boolean {
    return this.group.archived;
  }

  /** Whether `beforeNews` would remove somebody. */
  get hasDeparted(): boolean {
    return this.departed.length > 0;
  }

  /**
   * Call this before the conversation gets anything new, which those who have left the channel must not read (G11). An
   * export that brings nothing removes nobody: it may be an older one.
   */
  async beforeNews(): Promise<void> {
    const { departed, dryRun, plan } = this;
    if (departed === 'all' || departed.length === 0) return;
    this.departed = [];
    plan.tally.removed = dryRun ? departed : await this.removeOthers(false);
  }

  /** Whether history goes into a group, although it is that of a direct conversation. */
  get isBeside(): boolean {
    return this.direct !== undefined && this.log === this.group;
  }

  private get log(): RemoteLog {
    return this.direct?.ownSeq === 0 ? this.direct : this.group;
  }

  /** Call this with the key of each message of the export. */
  notice(key: string): void {
    this.isInDoubt &&= this.group.table.get(idOf(key)) !== this.group.firstSeq;
  }

  has(id: Buffer): boolean {
    return this.group.table.get(id) > 0 || (this.direct?.table.get(id) ?? 0) > 0;
  }

  /** For a message that is there already. Returns where it is. */
  pass(id: Buffer, root: Buffer | undefined): RemoteLog {
    const seq = this.group.table.get(id);
    if (root && seq > 0) this.group.noteAnswer(root, seq);
    return seq > 0 ? this.group : (this.direct ?? this.group);
  }

  /** Adds the parts of one message. `reactions`: all that it has, of which the first part has the first ones. */
  async add(parts: readonly Part[], reactions: readonly Reaction[]): Promise<void> {
    const [first] = parts;
    if (this.hasDeparted) await this.beforeNews();
    if (this.dryRun || !first) {
      const { merged, ownSeq, firstSeq, lastTime } = this.log;
      // A merge makes room for the history in a group that has only notices.
      if (!merged || ownSeq + firstSeq > 0)
        this.plan.tally.late += parts.filter(({ createTime }) => createTime < lastTime).length;
      return;
    }
    while (!this.batch.add(parts)) await this.flush();
    if (countOf(reactions) <= most.reactions) return;
    await this.flush();
    await this.sending;
    const rest = someOf(reactions, most.reactions, Infinity);
    await this.log.change(first.id, { reactions: rest, text: '', editTime: 0 }, false);
  }

  /** Sends the rest, and lets the members in. */
  async finish(): Promise<void> {
    await this.flush();
    await this.sending;
    const { direct, group, plan, dryRun } = this;
    if (direct && direct.importedSeq > 0 && !dryRun) await this.members(direct, [], false);
    if (direct && group.headSeq === 0) return;
    if (dryRun && group.headSeq === 0) return plan.tally.keep('members', true, plan.members.length);
    if (!dryRun) await this.create();
    // Guests can't join a public channel by themselves, so a merge must not show them its own messages (G11).
    const guests =
      group.merged && group.open && group.ownSeq > 0 ? plan.members.filter(({ canOwn }) => !canOwn) : [];
    const members = await this.withoutNewcomers(this.isInDoubt || this.isOutdated ? plan.members : guests);
    for (let at = 0; at < members.length; at += importLimits.people) {
      const some = members.slice(at, at + importLimits.people);
      const {
        added,
        there,
        gone,
        refused,
        withheld = [],
      } = await this.members(group, some, at + some.length === members.length);
      if (direct) continue;
      plan.tally.keep('members', true, added);
      plan.tally.keep('members', false, there);
      plan.tally.leave('members', 'gone', gone);
      plan.tally.leave('members', 'full', refused);
      plan.tally.leave('members', 'other_history', withheld.length);
      plan.tally.withheld = [...plan.tally.withheld, ...withheld];
    }
    if (plan.keeper && !group.finished && !this.isInDoubt)
      await this.members(group, [{ ...plan.keeper, moderator: false }], true);
  }

  /** The channel's members, without the `doubtful` ones whom the group has never had. The tally gets those. */
  private async withoutNewcomers(
    doubtful: ConversationPlan['members'],
  ): Promise<ConversationPlan['members']> {
    const { members, tally } = this.plan;
    const newcomers = new Set<string>();
    const hasNewcomer = async (some: ConversationPlan['members']) => {
      const { there, gone } = await this.members(this.group, some, false, true);
      return there + gone < some.length;
    };
    for (let at = 0; at < doubtful.length; at += importLimits.people) {
      const some = doubtful.slice(at, at + importLimits.people);
      if (!(await hasNewcomer(some))) continue;
      for (const one of some) if (await hasNewcomer([one])) newcomers.add(one.username);
    }
    tally.withheld = [...newcomers];
    const known = members.filter(({ username }) => !newcomers.has(username));
    tally.leave('members', 'other_history', members.length - known.length);
    return known;
  }

  private async members(
    { place, ownSeq, headSeq, importedSeq, isGroup }: RemoteLog,
    some: ConversationPlan['members'],
    finish: boolean,
    validateOnly = this.dryRun,
  ) {
    const members = some.map(({ accountId, username, moderator }) => ({ accountId, username, moderator }));
    const readSeq = isGroup ? headSeq : importedSeq;
    return this.target.members({
      place,
      members,
      ownSeq,
      readSeq,
      finish,
      open: this.plan.open,
      archive: this.plan.archived,
      validateOnly,
    });
  }

  private async removeOthers(validateOnly: boolean): Promise<readonly string[]> {
    return (await this.compareMembers(validateOnly)).removed ?? [];
  }

  private async compareMembers(validateOnly: boolean) {
    const { group: place, members } = this.plan;
    const only = members.map(({ accountId }) => accountId);
    const nothing = { members: [], ownSeq: 0, readSeq: 0, finish: false, open: false };
    return this.target.members({ ...nothing, place, only, validateOnly });
  }

  private async flush(): Promise<void> {
    const { messages } = this.batch;
    this.batch = new MessageBatch();
    await this.sending;
    if (messages.length === 0) return;
    this.sending = sendSplitting(messages, async (parts) => this.send(parts));
    // The next `flush` throws it.
    this.sending.catch(() => undefined);
  }

  private async send(batch: readonly Part[]): Promise<void> {
    const { tally, label } = this.plan;
    const unsent = () => batch.filter(({ id }) => !this.has(id));
    let parts = unsent();
    for (let i = 0; parts.length > 0; i += 1) {
      if (i === attempts) throw new PlanError(`${label} is too busy right now. Run the same command again.`);
      const { log } = this;
      if (log.isGroup) await this.create();
      const { stored, late, unpinned } = await log.append(parts);
      if (stored) {
        tally.late += late;
        tally.keep('pins', true, -unpinned);
        tally.leave('pins', 'too_many', unpinned);
        break;
      }
      await log.refresh();
      parts = unsent();
    }
    for (const { id, root } of batch)
      if (root && this.log.isGroup) this.group.noteAnswer(root, this.group.table.get(id));
  }

  private async create(): Promise<void> {
    const { title, topic, handle, archived, creator, group: place } = this.plan;
    const { finished, merged, archived: isArchived } = this.group;
    if (this.isCreated || (finished && !merged) || isArchived || !creator) return;
    const { accountId, username } = creator;
    const createTime = Math.min(this.plan.createTime, Date.now());
    await this.target.group({
      place,
      title,
      topic,
      handle,
      archived,
      createTime,
      creator: { accountId, username },
    });
    await this.group.refresh();
    this.isCreated = true;
  }
}
