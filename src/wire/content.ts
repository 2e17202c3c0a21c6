// Converts typed content between the model's types and the API's, for the server and its clients.
import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import {
  ButtonSchema,
  ButtonStyle,
  ButtonStyleSchema,
  CallOutcome,
  CallOutcomeSchema,
  UrgentModeSchema,
  UrgentStateSchema,
} from '../api/holdfast/v1/content_pb.js';
import * as api from '../api/holdfast/v1/content_pb.js';
import type { Button, Content, ContentInput, Urgent, UrgentInput } from '../model/content/content.js';
import type { FileKind } from '../model/content/file-kind.js';
import { decodePlain, ifSet } from './decode-plain.js';
import { namesOf } from './enum-names.js';

const outcomes = namesOf(CallOutcomeSchema);

const urgentModes = namesOf(UrgentModeSchema);

const urgentStates = namesOf(UrgentStateSchema);

const buttonStyles = namesOf(ButtonStyleSchema);

export function encodeContent(content: Content | ContentInput): MessageInitShape<typeof api.ContentSchema> {
  if (content.type === 'urgent') return { type: { case: 'urgent', value: encodeUrgent(content) } };
  if (content.type === 'buttons')
    return { type: { case: 'buttons', value: { buttons: content.buttons.map(encodeButton) } } };
  if (content.type === 'poll') {
    const { type, options, ...poll } = content;
    return { type: { case: type, value: { ...poll, options: [...options] } } };
  }
  const { video, seconds: durationSeconds = 0 } = content;
  const participants = [...(content.participants ?? [])];
  const outcome = content.outcome ? outcomes.valueOf(content.outcome) : CallOutcome.UNSPECIFIED;
  return { type: { case: 'call', value: { video, outcome, durationSeconds, participants } } };
}

/** Undefined for a type that this version does not know. */
export function decodeContent({ type }: api.Content): Content | undefined {
  if (type.case === 'urgent') return decodeUrgent(type.value);
  if (type.case === 'buttons') return { type: 'buttons', buttons: type.value.buttons.map(decodeButton) };
  if (type.case === 'poll') {
    const { question, single, closed } = type.value;
    const options = type.value.options.map(({ id, text, votes, own }) => ({ id, text, votes, own }));
    return { type: 'poll', question, options, single, closed };
  }
  if (type.case !== 'call') return undefined;
  const { video, durationSeconds: seconds, participants } = type.value;
  const outcome = outcomes.nameOf(type.value.outcome);
  return {
    type: 'call',
    video,
    ...(outcome && { outcome }),
    ...((outcome === 'completed' || participants.length > 0) && { seconds }),
    ...(participants.length > 0 && { participants }),
  };
}

/** The content of a request. Undefined for a type that this version does not know. */
export function decodeContentInput(content: api.Content): ContentInput | undefined {
  if (content.type.case !== 'urgent') return decodeContent(content);
  const { mode, to } = content.type.value;
  return { type: 'urgent', mode: urgentModes.nameOf(mode) ?? 'any', ...(to.length > 0 && { to }) };
}

export function encodeUrgent(urgent: Urgent | UrgentInput): MessageInitShape<typeof api.UrgentSchema> {
  const mode = urgentModes.valueOf(urgent.mode);
  if (!('state' in urgent)) return { mode, to: [...(urgent.to ?? [])] };
  const { state, addressedCount, acknowledgedCount, endedBy = '', endTime, stepsBegun, version } = urgent;
  return {
    mode,
    state: urgentStates.valueOf(state),
    addressedCount,
    acknowledgedCount,
    endedBy,
    stepsBegun,
    version,
    reachedNobody: urgent.reachedNobody === true,
    ...(endTime !== undefined && { endTime: timestampFromMs(endTime) }),
    acknowledgedBy: urgent.acknowledgedBy ?? '',
    snoozed: urgent.snoozed === true,
    ...(urgent.acknowledgeTime !== undefined && { acknowledgeTime: timestampFromMs(urgent.acknowledgeTime) }),
    ...(urgent.reopenTime !== undefined && { reopenTime: timestampFromMs(urgent.reopenTime) }),
    ...(urgent.openTime !== undefined && { openTime: timestampFromMs(urgent.openTime) }),
  };
}

export function decodeUrgent(urgent: api.Urgent): Urgent {
  const { addressedCount, acknowledgedCount, endedBy, endTime, stepsBegun, version } = urgent;
  return {
    type: 'urgent',
    mode: urgentModes.nameOf(urgent.mode) ?? 'any',
    state: urgentStates.nameOf(urgent.state) ?? 'expired',
    addressedCount,
    acknowledgedCount,
    stepsBegun,
    version,
    ...(urgent.reachedNobody && { reachedNobody: true }),
    ...(endedBy !== '' && { endedBy }),
    ...(endTime && { endTime: timestampMs(endTime) }),
    ...(urgent.acknowledgedBy !== '' && { acknowledgedBy: urgent.acknowledgedBy }),
    ...(urgent.snoozed && { snoozed: true }),
    ...(urgent.acknowledgeTime && { acknowledgeTime: timestampMs(urgent.acknowledgeTime) }),
    ...(urgent.reopenTime && { reopenTime: timestampMs(urgent.reopenTime) }),
    ...(urgent.openTime && { openTime: timestampMs(urgent.openTime) }),
  };
}

function encodeButton({ style, ...button }: Button): MessageInitShape<typeof api.ButtonSchema> {
  return { ...button, style: style ? buttonStyles.valueOf(style) : ButtonStyle.UNSPECIFIED };
}

export function decodeButton(button: api.Button | undefined): Button {
  return decodePlain(ButtonSchema, button, { value: ifSet, url: ifSet, rowId: ifSet });
}

export function encodeFileKind(kind: FileKind): MessageInitShape<typeof api.FileKindSchema> {
  return kind.type === 'voice'
    ? { type: { case: 'voice', value: { durationSeconds: kind.seconds, waveform: [...kind.waveform] } } }
    : { type: { case: 'sticker', value: { id: kind.id, mood: kind.mood ?? '' } } };
}

/** Undefined for an ordinary file. */
export function decodeFileKind({ type }: api.FileKind): FileKind | undefined {
  if (type.case === 'voice')
    return { type: 'voice', seconds: type.value.durationSeconds, waveform: type.value.waveform };
  if (type.case !== 'sticker') return undefined;
  const { id, mood } = type.value;
  return { type: 'sticker', id, ...(mood !== '' && { mood }) };
}
