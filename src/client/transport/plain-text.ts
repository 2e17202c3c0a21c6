import { ScalarType, type DescField, type DescMessage } from '@bufbuild/protobuf';

/** Fields that carry no message text in any request. */
const identifiers =
  /^((conversation|account|file|folder|invitation|hook|clientRequest)Id|username|pageToken)$/;

/** Further fields without message text, by method. Channel details, members and reactions aren't encrypted. */
const metadata: Readonly<Record<string, readonly string[] | undefined>> = {
  UpdateGroup: ['title', 'topic', 'handle', 'pictureFileId'],
  ListMembers: ['pattern', 'text'],
  ListAbsentMembers: ['name'],
  React: ['emoji', 'customEmoji'],
  ListReactions: ['emoji'],
  RemoveReminder: ['id'],
  DeclareIncident: ['title', 'usernames'],
  ChangeIncident: ['lead', 'announcementConversationId'],
  HandOverUrgent: ['to'],
  SetEscalationPolicy: ['people', 'teams', 'nextIn', 'shared'],
  PreviewEscalationPolicy: ['people', 'teams', 'nextIn', 'shared'],
};

/**
 * Whether a request would send a string, bytes or a map entry, at any depth, in a field that isn't listed above.
 * Like `encodePlain`, it ignores properties that the schema doesn't have.
 */
export function hasPlainText(method: string, schema: DescMessage, fields: unknown): boolean {
  return schema.fields.some((field) => {
    const { localName, fieldKind, message, scalar } = field;
    const value = valueOf(field, fields);
    if (value === undefined || value === null) return false;
    if (fieldKind === 'map') return Object.keys(value).length > 0;
    const items = fieldKind === 'list' ? [...(value as unknown[])] : [value];
    if (message) return items.some((item) => hasPlainText(method, message, item));
    return (
      (scalar === ScalarType.STRING || scalar === ScalarType.BYTES) &&
      !identifiers.test(localName) &&
      !metadata[method]?.includes(localName) &&
      items.some((item) => (item as string | Uint8Array).length !== 0)
    );
  });
}

function valueOf({ oneof, localName }: DescField, fields: unknown): unknown {
  const value = (fields as Record<string, unknown>)[oneof?.localName ?? localName];
  if (!oneof) return value;
  const chosen = value as { readonly case?: string; readonly value?: unknown } | undefined;
  return chosen?.case === localName ? chosen.value : undefined;
}
