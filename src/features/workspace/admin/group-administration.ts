import type { Core } from '../../../chat/chat-host.js';
import { Overtaken } from '../../../chat/commits/groups/group-change.js';
import { setRole } from '../../../chat/commits/groups/group-roster.js';
import { readGroup } from '../../../chat/commits/groups/group-state.js';
import { requireUnencrypted } from '../../../chat/context/ids.js';
import { requireOrdinaryGroup } from '../../../chat/context/system-ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { requireWritable } from '../../../chat/membership/group-permissions.js';
import { foldUsername, validateAnyName } from '../../../chat/people/username.js';
import type { GroupRecord } from '../../../chat/tables/group-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { requireAdministrator } from '../../../chat/service/staff-reader.js';
import type { AuditAction } from '../../../chat/service/audit-actions.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import { shownName } from './group-name.js';
import { findGroupId, type GroupSubject } from './group-subject.js';
import { canOwn, isOrphaned } from './is-orphaned.js';
import { adminReasons } from './reasons.js';

type Found = { readonly id: string; readonly group: GroupRecord };

/** The sender of an event that nobody in the group has caused. */
const administrator = 0;

/**
 * Changes groups for administrators, who need not be members. The audit log is in another partition and is written
 * first, so no change lacks its entry. All methods are idempotent, and throw ADMINISTRATORS_ONLY.
 */
export class GroupAdministration {
  constructor(
    private readonly parts: Pick<Core, 'context' | 'handles' | 'members' | 'service' | 'writers'>,
  ) {}

  /** Archives a group, or reopens it. */
  async setReadOnly(actor: Actor, wanted: GroupSubject, readOnly: boolean): Promise<void> {
    const { writers } = this.parts;
    const found = await this.find(actor, wanted);
    if (found.group.readOnly === readOnly) return;
    if (readOnly) requireOrdinaryGroup(found.id);
    await this.log(actor, readOnly ? 'group.archive' : 'group.reopen', found);
    await changeGroup(writers.group(found.id), {
      names: [],
      frees: readOnly,
      apply: (draft) => {
        if (draft.group.readOnly === readOnly) return;
        draft.announce(administrator, 'settings');
        draft.setGroup({ ...draft.group, readOnly, archivePreview: false });
      },
    });
  }

  /** Decides whether an open group can be read before joining. Throws GROUP_NOT_OPEN or GROUP_ARCHIVED. */
  async setPreview(actor: Actor, wanted: GroupSubject, preview: boolean): Promise<void> {
    const { writers } = this.parts;
    const isChange = (group: GroupRecord): boolean => {
      if (group.preview === preview) return false;
      if (group.join !== 'open') throw new ChatError('GROUP_NOT_OPEN');
      requireWritable(group);
      return true;
    };
    const found = await this.find(actor, wanted);
    if (preview) requireUnencrypted(found.id);
    if (!isChange(found.group)) return;
    await this.log(actor, preview ? 'group.preview-on' : 'group.preview-off', found);
    await changeGroup(writers.group(found.id), {
      names: [],
      apply: (draft) => {
        // An owner may have made the group private in the meantime.
        if (!isChange(draft.group)) return;
        draft.announce(administrator, 'settings');
        draft.setGroup({ ...draft.group, preview });
      },
    });
  }

  /**
   * Makes somebody an owner of an orphaned group. A non-member joins first, which only an open group permits. Throws
   * GROUP_HAS_OWNER, OWNER_INELIGIBLE or MEMBER_NOT_FOUND.
   */
  async assignOwner(actor: Actor, wanted: GroupSubject, name: string): Promise<void> {
    const { context, members } = this.parts;
    const { store } = context;
    const { id, group } = await this.find(actor, wanted);
    validateAnyName(name);
    const folded = foldUsername(name);
    const account = await readRow(store, tables.account.at(folded));
    if (!account) throw new ChatError('ACCOUNT_NOT_FOUND');
    const { id: accountId, username } = account.record;
    if (!(await canOwn(store, { accountId, username }))) throw new ChatError(adminReasons.OWNER_INELIGIBLE);
    const row = (await readRow(store, tables.member.at(id, folded)))?.record;
    const state = row?.accountId === accountId ? row.state : undefined;
    if (state === 'in' && row?.role === 'owner') return;
    if (!(await isOrphaned(store, id, group.owners))) throw new ChatError(adminReasons.GROUP_HAS_OWNER);
    if (state !== 'in') {
      requireUnencrypted(id);
      if (group.join !== 'open') throw new ChatError('MEMBER_NOT_FOUND');
      if (state === 'banned') throw new ChatError('MEMBER_BANNED');
      requireWritable(group);
    }
    await this.log(actor, 'group.owner', { id, group }, username);
    if (state !== 'in') await members.join({ accountId, sessionId: '' }, id);
    await this.promote(id, accountId, folded);
  }

  private async promote(id: string, accountId: string, folded: string): Promise<void> {
    const { context, writers } = this.parts;
    let owners: readonly number[] = [];
    let hasOwner = true;
    await changeGroup(writers.group(id), {
      names: [folded],
      frees: true,
      prepare: async (state) => {
        owners = state?.group?.owners ?? [];
        hasOwner = !(await isOrphaned(context.store, id, owners));
      },
      apply: (draft) => {
        if (draft.group.owners.join() !== owners.join()) throw new Overtaken();
        const member = draft.member(folded);
        if (member?.accountId !== accountId || member.state !== 'in') throw new ChatError('MEMBER_NOT_FOUND');
        if (member.role === 'owner') return;
        if (hasOwner) throw new ChatError(adminReasons.GROUP_HAS_OWNER);
        setRole(draft, member, 'owner');
        draft.announce(administrator, 'role', { subjects: [member.number], text: 'owner' });
      },
    });
  }

  private async find(actor: Actor, wanted: GroupSubject): Promise<Found> {
    const { context, handles } = this.parts;
    // Only administrators may learn which groups exist.
    await requireAdministrator(context.store, actor);
    const id = await findGroupId(handles, wanted);
    const group = (await readGroup(context.store, id))?.group;
    if (!group) throw new ChatError('CONVERSATION_NOT_FOUND');
    return { id, group };
  }

  private async log(actor: Actor, action: AuditAction, { id, group }: Found, after = ''): Promise<void> {
    await this.parts.service.logAsAdministrator(actor, {
      action,
      subjectId: id,
      subject: shownName(group),
      after,
    });
  }
}
