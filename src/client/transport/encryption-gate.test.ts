import { readdirSync } from 'node:fs';
import {
  ScalarType,
  type DescField,
  type DescMessage,
  type DescMethod,
  type DescService,
} from '@bufbuild/protobuf';
import { beforeAll, expect, it } from 'vitest';
import { CallService } from '../../api/holdfast/v1/call_pb.js';
import { InteractionService } from '../../api/holdfast/v1/interaction_pb.js';
import { MessageService } from '../../api/holdfast/v1/message_pb.js';
import { ReminderService } from '../../api/holdfast/v1/reminder_pb.js';
import { encryptedIdOf } from '../../model/content/encryption.js';
import { systemClock } from '../async/clock.js';
import { ClientError } from '../client-error.js';
import { EncryptionGate } from './encryption-gate.js';
import { hasPlainText } from './plain-text.js';

type Path = readonly DescField[];

const conversationId = encryptedIdOf('channel', 'a'.repeat(14));
const refused = 'ENCRYPTION_EXCLUDES';
/** The gate has no loader here, so a request for the encryption layer fails with this reason. */
const layered = 'ENCRYPTION_REQUIRED';
const methods: DescMethod[] = [];

beforeAll(async () => {
  const api = new URL('../../api/holdfast/v1/', import.meta.url);
  for (const name of readdirSync(api).filter((one) => one.endsWith('_pb.ts'))) {
    const file = (await import(new URL(name, api).href)) as Record<string, { kind?: string }>;
    for (const one of Object.values(file))
      if (one.kind === 'service') methods.push(...(one as DescService).methods);
  }
});

/** 'sent', or the reason for a refusal. A request that is sent and then refused has both. */
async function outcomeOf(
  { name, input }: Pick<DescMethod, 'name' | 'input'>,
  fields: object,
): Promise<string> {
  const events: unknown[] = [];
  const send = async (): Promise<object> => {
    events.push('sent');
    return Promise.resolve({});
  };
  await new EncryptionGate(systemClock)
    .request(name, fields, { schema: input }, send)
    .catch((error: unknown) => events.push(error instanceof ClientError ? error.reason : error));
  return events.map(String).join();
}

/** The paths to all strings, bytes and maps in a message. */
function pathsIn(schema: DescMessage): Path[] {
  return schema.fields.flatMap((field): Path[] => {
    const { fieldKind, scalar, message } = field;
    if (fieldKind === 'map' || scalar === ScalarType.STRING || scalar === ScalarType.BYTES) return [[field]];
    return message ? pathsIn(message).map((path) => [field, ...path]) : [];
  });
}

function nameOf(path: Path): string {
  return path.map(({ localName }) => localName).join('.');
}

function idsIn(schema: DescMessage): Path[] {
  return pathsIn(schema).filter((path) => /(conversation|channel|(^|\.)group)Ids?$/i.test(nameOf(path)));
}

/** A copy of the fields with the text at the path. */
function withText([field, ...rest]: Path, text: string, fields: object = {}): object {
  if (!field) return fields;
  const { localName, fieldKind, oneof, scalar } = field;
  const leaf = scalar === ScalarType.BYTES ? new TextEncoder().encode(text) : text;
  const item =
    rest.length > 0 ? withText(rest, text, Reflect.get(fields, localName) as object | undefined) : leaf;
  if (oneof) return { ...fields, [oneof.localName]: { case: localName, value: item } };
  if (fieldKind === 'map') return { ...fields, [localName]: { [text]: item } };
  return { ...fields, [localName]: fieldKind === 'list' ? [item] : item };
}

// Add a new field here if it can carry message text. Otherwise, allow it in plain-text.ts.
it('refuses exactly these fields in an encrypted conversation', async () => {
  const found: Record<string, string[]> = {};
  for (const method of methods)
    for (const id of idsIn(method.input).filter((one) => nameOf(one) !== 'forwardConversationId'))
      for (const path of pathsIn(method.input)) {
        const outcome = await outcomeOf(method, withText(id, conversationId, withText(path, 'secret')));
        expect(['sent', refused, layered]).toContain(outcome);
        if (outcome === refused) (found[method.name] ??= []).push(nameOf(path));
      }
  expect(found).toEqual({
    CreateBot: ['name'],
    RemoveBot: ['name'],
    CreateBotToken: ['name', 'label'],
    RevokeBotToken: ['name', 'tokenId'],
    CreateHook: ['name', 'url', 'command'],
    UpdateBot: ['name', 'displayName', 'picture'],
    AddBot: ['name'],
    SignalCall: ['signal.toAccountId', 'signal.content'],
    ListGroups: ['pattern', 'text'],
    SendToInboxes: ['items.inbox', 'items.content'],
    ListBackupKeys: ['keyIds'],
    GetRoster: ['knownVersions'],
    AppendToRoster: ['entry.statement', 'entry.signature', 'usernames'],
    PressButton: ['ephemeralId', 'buttonId', 'rowId', 'clientPressId'],
    PostEphemeral: [
      'text',
      'buttons.id',
      'buttons.label',
      'buttons.value',
      'buttons.url',
      'buttons.rowId',
      'buttons.confirm.title',
      'buttons.confirm.text',
      'clientReplyId',
    ],
    ReportMessage: ['reason'],
    CreateHeartbeatMonitor: ['name', 'cron', 'timeZone'],
    CreateIntegration: ['name'],
    UpdateIntegration: [
      ...['id', 'rules.rules.labels.name', 'rules.rules.labels.value', 'rules.timeZone'],
      ...['key', 'title', 'state', 'resolvedValues', 'severity'].map((name) => `jsonFields.${name}`),
    ],
    ReplaceIntegrationUrl: ['id'],
    DeleteIntegration: ['id'],
    PreviewAlertRules: ['id', 'rules.rules.labels.name', 'rules.rules.labels.value', 'rules.timeZone'],
    GetJsonExample: ['id'],
    TestIntegration: ['id'],
    UpdateHeartbeatMonitor: ['id', 'name', 'cron', 'timeZone'],
    ReplaceHeartbeatUrl: ['id', 'urlVersion'],
    DeleteHeartbeatMonitor: ['id'],
    StartMaintenanceWindow: ['id', 'source.id', 'source.name', 'reason'],
    EndMaintenanceWindow: ['id'],
    SaveDraft: ['text'],
    GetLinkPreview: ['url'],
    ScheduleMessage: ['id', 'text', 'title'],
    AddTeamToGroup: ['name'],
    SetThreadTitle: ['title'],
  });
});

it('finds the conversation in every request that is about one', async () => {
  const missed: string[] = [];
  for (const { name, input } of methods)
    for (const id of idsIn(input)) {
      const outcome = await outcomeOf({ name: 'SendMessage', input }, withText(id, conversationId));
      if (outcome === 'sent') missed.push(`${name}.${nameOf(id)}`);
    }
  // These requests are about the user's key backup and settings, or only choose where an incident is announced.
  expect(missed.sort()).toEqual([
    'ChangeIncident.announcementConversationId',
    'PutBackupKeys.keys.conversationId',
    'UpdateQuietHours.conversations.conversationId',
  ]);
});

it('refuses nested and unknown fields before anything is sent', async () => {
  const { postEphemeral } = InteractionService.method;
  const buttons = [{}, { confirm: { text: 'secret' } }];
  expect(await outcomeOf(postEphemeral, { conversationId, buttons })).toBe(refused);
  expect(await outcomeOf(postEphemeral, { conversationId: 'plain', buttons })).toBe('sent');
  const future = { name: 'Future', input: MessageService.method.editMessage.input };
  const content = { type: { case: 'poll', value: { question: 'secret' } } };
  expect(await outcomeOf(future, { conversationId, content })).toBe(refused);
  expect(hasPlainText('Future', MessageService.method.subscribe.input, { cursors: { secret: 1n } })).toBe(
    true,
  );
});

it("ignores empty fields and properties that aren't sent", async () => {
  const { setReminder } = ReminderService.method;
  const message = { conversationId, seq: 1, text: 'secret' };
  expect(await outcomeOf(MessageService.method.reportMessage, { ...message, reason: '' })).toBe('sent');
  expect(await outcomeOf(setReminder, { ...message, remindTime: 1_000 })).toBe('sent');
  const signal = { conversationId, content: 'secret' };
  expect(await outcomeOf(CallService.method.signalCall, { conversationId: 'plain', signal })).toBe(refused);
});

it('refuses to forward an encrypted message', async () => {
  const fields = {
    target: { case: 'username', value: 'ben' },
    text: 'secret',
    forwardConversationId: conversationId,
  };
  expect(await outcomeOf(MessageService.method.sendMessage, fields)).toBe(refused);
});
