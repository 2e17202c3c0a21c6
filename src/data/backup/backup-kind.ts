import { packRecords } from '../../chat/packs/pack-records.js';
import { sideKindOf } from '../../chat/packs/side-keys.js';
import { isTombstone } from '../../chat/packs/tombstones.js';
import type { RecordType } from '../../chat/records/record.js';
import { records } from '../../chat/records/records.js';
import { botKeys } from '../../chat/store-keys/bot-keys.js';
import { keys } from '../../chat/store-keys/keys.js';
import { pushKeys } from '../../chat/store-keys/push-keys.js';
import { serviceKeys } from '../../chat/store-keys/service-keys.js';
import { signInKeys } from '../../chat/store-keys/sign-in-keys.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';
import type { BackupCounts } from './backup-line.js';

/** The kind of a stored entry, derived from its key. */
export type BackupKind = {
  readonly name: string;
  /** The part of a backup that contains the entry. 'none': it only concerns the store that it is in. */
  readonly part:
    | 'none'
    | 'accounts'
    | 'users'
    | 'conversations'
    | 'files'
    | 'handles'
    | 'tasks'
    | 'service'
    | 'push'
    | 'sign-in'
    | 'bots'
    | 'sessions';
  readonly record: RecordType<object>;
  /** The total in the last line that includes the entry. */
  readonly counted?: keyof BackupCounts;
};

const kinds: readonly BackupKind[] = [
  { name: 'a', part: 'accounts', record: records.account, counted: 'accounts' },
  { name: 'up', part: 'users', record: records.profile },
  { name: 'uc', part: 'users', record: records.entry },
  { name: 'uh', part: 'users', record: records.hidden },
  { name: 'ul', part: 'users', record: records.logins },
  { name: 'ult', part: 'none', record: records.loginTicket },
  { name: 'usd', part: 'users', record: records.devices },
  { name: 'uy', part: 'users', record: records.factors },
  { name: 'ub', part: 'users', record: records.block },
  { name: 'ubn', part: 'users', record: records.blocking },
  { name: 'ud', part: 'users', record: records.draft },
  { name: 'udn', part: 'users', record: records.drafting },
  { name: 'uk', part: 'users', record: records.saved },
  { name: 'ukn', part: 'users', record: records.saving },
  { name: 'uj', part: 'users', record: records.sticker },
  { name: 'ujn', part: 'users', record: records.stickerHead },
  { name: 'urm', part: 'users', record: records.messageReminder },
  { name: 'urmn', part: 'users', record: records.reminderHead },
  { name: 'unt', part: 'users', record: records.personalNotice },
  { name: 'untn', part: 'users', record: records.noticeHead },
  { name: 'snt', part: 'service', record: records.noticePointer },
  { name: 'snto', part: 'service', record: records.noticeOutcome },
  { name: 'snts', part: 'service', record: records.emptyStep },
  { name: 'ule', part: 'users', record: records.folderEntry },
  { name: 'ulf', part: 'users', record: records.folder },
  { name: 'ulh', part: 'users', record: records.folderHead },
  { name: 'upf', part: 'users', record: records.preferences },
  { name: 'uq', part: 'users', record: records.quiet },
  { name: 'ukw', part: 'users', record: records.keywords },
  { name: 'uo', part: 'users', record: records.scheduled },
  { name: 'uon', part: 'users', record: records.scheduling },
  { name: 'uf', part: 'users', record: records.ownFile },
  { name: 'ufn', part: 'users', record: records.fileSpace },
  { name: 'ci', part: 'conversations', record: records.info },
  { name: 'ch', part: 'conversations', record: records.head, counted: 'conversations' },
  { name: 'cm', part: 'conversations', record: records.message, counted: 'messages' },
  { name: 'clp', part: 'conversations', record: packRecords.pack },
  { name: 'clm', part: 'conversations', record: packRecords.mark },
  { name: 'clr', part: 'conversations', record: packRecords.index },
  { name: 'clv', part: 'conversations', record: packRecords.rangeTombstone },
  { name: 'clf', part: 'none', record: packRecords.fence },
  { name: 'cll', part: 'none', record: packRecords.loose },
  { name: 'cd', part: 'conversations', record: records.deletion },
  { name: 'cdm', part: 'conversations', record: records.mergedChanges },
  { name: 'ce', part: 'conversations', record: records.annotation },
  { name: 'cf', part: 'conversations', record: records.version },
  { name: 'cy', part: 'conversations', record: records.version },
  { name: 'cr', part: 'conversations', record: records.reaction },
  { name: 'co', part: 'conversations', record: records.reacted },
  { name: 'ck', part: 'conversations', record: records.pins },
  { name: 'ca', part: 'conversations', record: records.filesOfMessage },
  { name: 'cb', part: 'conversations', record: records.messageOfFile },
  { name: 'fi', part: 'files', record: records.file, counted: 'files' },
  { name: 'fp', part: 'files', record: records.piece },
  { name: 'fu', part: 'files', record: records.fileUse },
  { name: 'ug', part: 'users', record: records.groupEntry },
  { name: 'cg', part: 'conversations', record: records.group },
  { name: 'chg', part: 'conversations', record: records.groupHead, counted: 'conversations' },
  { name: 'cp', part: 'conversations', record: records.member },
  { name: 'cn', part: 'conversations', record: records.person },
  { name: 'cs', part: 'conversations', record: records.senders },
  { name: 'cx', part: 'conversations', record: records.mention },
  { name: 'ct', part: 'conversations', record: records.thread },
  { name: 'ctr', part: 'conversations', record: records.answer },
  { name: 'cta', part: 'conversations', record: records.activity },
  { name: 'ctf', part: 'conversations', record: records.follow },
  { name: 'ctw', part: 'conversations', record: records.follow },
  { name: 'utp', part: 'users', record: records.position },
  { name: 'utm', part: 'users', record: records.mergedPositions },
  { name: 'cv', part: 'conversations', record: records.invitation },
  { name: 'cq', part: 'conversations', record: records.report },
  { name: 'cup', part: 'conversations', record: records.escalationPolicy },
  { name: 'cue', part: 'conversations', record: records.escalation },
  { name: 'cur', part: 'conversations', record: records.urgentRecipients },
  { name: 'cua', part: 'conversations', record: records.acknowledgement },
  { name: 'cut', part: 'conversations', record: records.timelineEntry },
  { name: 'uug', part: 'users', record: records.urgentRate },
  { name: 'sug', part: 'service', record: records.escalationPointer },
  { name: 'sun', part: 'service', record: records.notifiedPerson },
  { name: 'cqn', part: 'conversations', record: records.reported },
  { name: 'n', part: 'handles', record: records.handle },
  { name: 't', part: 'tasks', record: records.task },
  { name: 'sr', part: 'service', record: records.staff },
  { name: 'sp', part: 'service', record: records.settings },
  { name: 'sps', part: 'service', record: records.setup },
  { name: 'sv', part: 'service', record: records.serviceInvitation },
  { name: 'sw', part: 'service', record: records.reset },
  { name: 'so', part: 'service', record: records.order },
  { name: 'sl', part: 'service', record: records.holds },
  { name: 'sb', part: 'service', record: records.backup },
  { name: 'se', part: 'service', record: records.reminder },
  { name: 'srm', part: 'service', record: records.reminderTimer },
  { name: 'sem', part: 'service', record: records.emoji },
  { name: 'semf', part: 'service', record: records.emojiFile },
  { name: 'semn', part: 'service', record: records.emojiHead },
  { name: 'sq', part: 'service', record: records.serviceReport },
  { name: 'sqn', part: 'service', record: records.serviceReported },
  { name: 'sg', part: 'service', record: records.grant },
  { name: 'stm', part: 'service', record: records.team },
  { name: 'sdr', part: 'service', record: records.drill },
  { name: 'sdrp', part: 'service', record: records.drillResult },
  { name: 'sdrt', part: 'service', record: records.timelineEntry },
  { name: 'sdrs', part: 'service', record: records.drillSchedule },
  { name: 'sdrw', part: 'none', record: records.expiryWarning },
  { name: 'sbg', part: 'service', record: records.breakGlassGrant },
  { name: 'sbgr', part: 'service', record: records.providerRefusal },
  { name: 'sbgv', part: 'none', record: records.outageVote },
  { name: 'su', part: 'service', record: records.suspension },
  { name: 'sm', part: 'service', record: records.importedPerson },
  { name: 'sh', part: 'service', record: records.logHead },
  { name: 'sa', part: 'service', record: records.log },
  { name: 'si', part: 'service', record: records.log },
  { name: 'wk', part: 'push', record: records.pushKeys },
  { name: 'ws', part: 'push', record: records.pushSubscription },
  { name: 'we', part: 'push', record: records.pushEndpoint },
  { name: 'wa', part: 'push', record: records.alert },
  { name: 'wm', part: 'push', record: records.mailBox },
  { name: 'wc', part: 'push', record: records.mailCode },
  { name: 'ip', part: 'sign-in', record: records.outsidePerson },
  { name: 'il', part: 'sign-in', record: records.link },
  { name: 'if', part: 'sign-in', record: records.flow },
  { name: 'ic', part: 'sign-in', record: records.typedCode },
  { name: 'is', part: 'sign-in', record: records.outsideSession },
  { name: 'id', part: 'sign-in', record: records.outsideSid },
  { name: 'in', part: 'sign-in', record: records.notice },
  { name: 'bb', part: 'bots', record: records.bot },
  { name: 'bh', part: 'bots', record: records.hook },
  { name: 'bs', part: 'bots', record: records.storm },
  { name: 'bm', part: 'bots', record: records.merged },
  // A restored press could be carried out twice, and a backup would keep a reply for longer than its day.
  { name: 'uip', part: 'none', record: records.press },
  { name: 'uipn', part: 'none', record: records.interactionHead },
  { name: 'uie', part: 'none', record: records.ephemeral },
  { name: 'uien', part: 'none', record: records.interactionHead },
  { name: 'uit', part: 'none', record: records.interactionTombstone },
  { name: 'six', part: 'none', record: records.interactionTimer },
  { name: 'ubq', part: 'none', record: records.eventQueue },
  { name: 'ubqe', part: 'none', record: records.queuedEvent },
  { name: 'ubqc', part: 'none', record: records.eventCursor },
  { name: 'ubqk', part: 'none', record: records.seenChange },
  { name: 'uic', part: 'users', record: records.botCommands },
  { name: 'ubmk', part: 'users', record: records.botMaker },
  { name: 'ubus', part: 'users', record: records.botUse },
  { name: 'ubrd', part: 'none', record: records.botUse },
  { name: 'uwa', part: 'users', record: records.webhookPost },
  { name: 'us', part: 'sessions', record: records.session, counted: 'sessions' },
];

const byName = new Map(kinds.map((kind) => [kind.name, kind]));

/**
 * The parts of a backup in their order, with their key ranges. Sessions come last, so that everything is
 * restored before anybody can use a session.
 */
export const backupParts: readonly { readonly part: BackupKind['part']; readonly range: KeyRange }[] = [
  { part: 'accounts', range: keys.accounts() },
  { part: 'users', range: keys.users() },
  { part: 'conversations', range: keys.conversations() },
  { part: 'files', range: keys.files() },
  { part: 'handles', range: keys.handles() },
  { part: 'tasks', range: keys.tasks() },
  { part: 'service', range: serviceKeys.all() },
  { part: 'push', range: pushKeys.all() },
  { part: 'sign-in', range: signInKeys.all() },
  { part: 'bots', range: botKeys.all() },
  { part: 'sessions', range: keys.users() },
];

/** The record in an entry; undefined for the tombstone of a packed row. Throws CORRUPT. */
export function recordOf(kind: BackupKind, key: Key, value: Uint8Array): object | undefined {
  return isTombstone(value) && sideKindOf(key) ? undefined : kind.record.decode(value);
}

/** Undefined if this program does not know the key. Throws CORRUPT if it is malformed. */
export function kindOf(key: Key): BackupKind | undefined {
  const [first, , third] = decodeKey(key);
  return byName.get(`${String(first)}${third === undefined ? '' : String(third)}`);
}
