import { isEncrypted, isEncryptedDirect } from '../../model/content/encryption.js';
import { maxTopic } from '../../model/limits.js';
import type { GroupSettings } from '../context/types.js';
import { validateHandle } from '../conversations/group-handles.js';
import { ChatError } from '../errors/chat-error.js';
import { noReaders } from '../membership/read-receipt-settings.js';
import { validateTitle } from '../people/profile-text.js';
import type { GroupRecord } from '../tables/group-tables.js';
import { everything } from '../tables/readable-ranges.js';
import type { CreateGroupRequest, UpdateGroupRequest } from './groups.js';

const maxRetention = 3_650;

type Texts = Pick<UpdateGroupRequest, 'title' | 'topic' | 'handle'>;

/** Throws an error if a title, a topic or a handle is invalid. Ignores undefined ones. */
export function validateTexts({ title, topic, handle }: Texts): void {
  if (title !== undefined) validateTitle(title);
  if (topic !== undefined) {
    if (lengthOf(topic) > maxTopic) throw new ChatError('TOPIC_TOO_LONG');
    if (!topic.isWellFormed() || /[^\P{Cc}\n\t]/u.test(topic)) throw new ChatError('TOPIC_INVALID');
  }
  if (handle !== undefined && handle !== '') validateHandle(handle);
}

/** Throws RETENTION_INVALID. */
export function validateRetention(days = 0): void {
  if (!Number.isSafeInteger(days) || days < 0 || days > maxRetention)
    throw new ChatError('RETENTION_INVALID');
}

/**
 * The settings of a new group. `creator`: number of the first owner. Throws an error if a setting is invalid.
 */
export function newGroup(request: CreateGroupRequest, creator: number, createTime: number): GroupRecord {
  const { topic = '', handle = '', join = 'invited', posting = 'all', adding = 'all' } = request;
  const title = request.title.trim();
  const { history = join === 'open' ? 'all' : 'sinceJoining' } = request;
  validateTexts({ title, topic, handle });
  if (join === 'open' && handle === '') throw new ChatError('HANDLE_MISSING');
  if (request.preview && join !== 'open') throw new ChatError('GROUP_NOT_OPEN');
  return {
    title,
    topic,
    handle,
    createTime,
    join,
    history,
    posting,
    adding,
    owners: [creator],
    moderators: [],
    newcomers: history === 'all' ? everything : [],
    ...noReaders,
    retentionDays: 0,
    retentionFixed: false,
    picture: '',
    topics: request.topics ?? false,
    preview: request.preview ?? false,
    readOnly: false,
    archivePreview: false,
  };
}

/** The settings in a request that differ from the current ones. */
export function changesIn(request: UpdateGroupRequest, group: GroupSettings): Partial<GroupSettings> {
  const { title, topic, handle, join, history, posting, adding, readReceipts, retentionDays, picture } =
    request;
  const wanted = {
    title: title?.trim(),
    topic,
    handle,
    join,
    history,
    posting,
    adding,
    readReceipts,
    retentionDays,
    picture,
    topics: request.topics,
    preview: request.preview,
  };
  return Object.fromEntries(
    Object.entries(wanted).filter(
      ([name, value]) => value !== undefined && value !== group[name as keyof GroupSettings],
    ),
  );
}

/** Throws ENCRYPTION_EXCLUDES for settings that an encrypted conversation has for good. */
export function requireChangeable(groupId: string, changes: Partial<GroupSettings>): void {
  if (!isEncrypted(groupId)) return;
  const isFixed = isEncryptedDirect(groupId)
    ? (name: string): boolean => name !== 'readReceipts'
    : (name: string): boolean => ['join', 'history', 'topics', 'preview'].includes(name);
  if (Object.keys(changes).some(isFixed)) throw new ChatError('ENCRYPTION_EXCLUDES');
}

/** Number of code points, so that an emoji counts as one or a few characters. */
function lengthOf(text: string): number {
  return Array.from(text).length;
}
