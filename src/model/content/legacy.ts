// The only reader of the forms in which version 0.3 has stored polls, calls, voice messages and stickers.
import { pollLimits, type Call, type Poll } from './content.js';
import { bars, fallbackText, pollSigns, voteEmoji } from './fallback.js';
import { fitsKind, maxLevel, type FileKind, type Media } from './file-kind.js';
import { idOfMood, moods } from './moods.js';

type Reaction = { readonly emoji: string; readonly count: number; readonly own?: boolean };

export type LegacyMessage = {
  readonly text: string;
  readonly reactions?: readonly Reaction[] | undefined;
  readonly files?: readonly unknown[] | undefined;
  readonly forwardedFrom?: string | undefined;
  readonly replyTo?: number | undefined;
};

const callForm = /^(?:📞|📹) (?:(Missed|Declined) )?(video )?call(?: · (\d{1,5}):([0-5]\d))?$/iu;
const voiceForm = /^Voice message (\d{1,3})m([0-5]\d)s ([▁-█]{1,64})\.\w+$/;
const stickerForm = /^Sticker ([\da-f]{8})\.(?:webp|png)$/;
/** All four signs begin with this UTF-16 unit. */
const firstUnit = pollSigns.single.charCodeAt(0);

/** Undefined for an ordinary message. The ids of a poll's options are their positions, from 1. */
export function legacyContent(message: LegacyMessage): Poll | Call | undefined {
  return message.text.charCodeAt(0) === firstUnit ? (pollIn(message) ?? callIn(message)) : undefined;
}

/** Undefined for an ordinary file. */
export function legacyFileKind(file: Media & { readonly name: string }): FileKind | undefined {
  const kind = legacyKindOfName(file.name);
  return kind && fitsKind(kind, file) ? kind : undefined;
}

/** The same for a file whose content is not known yet. */
export function legacyKindOfName(name: string): FileKind | undefined {
  const id = stickerForm.exec(name)?.[1];
  if (id !== undefined) {
    const mood = moods.find((one) => idOfMood(one) === id);
    return { type: 'sticker', id, ...(mood && { mood }) };
  }
  const [, minutes, seconds, shape] = voiceForm.exec(name) ?? [];
  if (shape === undefined) return undefined;
  const waveform = Array.from(shape, (bar) => Math.round((bars.indexOf(bar) * maxLevel) / (bars.length - 1)));
  return { type: 'voice', seconds: Number(minutes) * 60 + Number(seconds), waveform };
}

/** The whole text has to be a question with options that are numbered from 1. */
function pollIn({ text, reactions = [] }: LegacyMessage): Poll | undefined {
  const single = text.startsWith(pollSigns.single);
  const [first = '', ...lines] = text.trimEnd().split('\n', pollLimits.maxOptions + 2);
  const question = behind(single ? pollSigns.single : pollSigns.multiple, first);
  const options = lines.map((line, at) => {
    const { count = 0, own = false } = reactions.find(({ emoji }) => emoji === voteEmoji[at]) ?? {};
    return { id: at + 1, text: behind(voteEmoji[at], line), votes: count, own };
  });
  const isPoll =
    question !== '' && options.length >= pollLimits.minOptions && options.every((one) => one.text !== '');
  return isPoll ? { type: 'poll', question, options, single, closed: false } : undefined;
}

function behind(sign: string | undefined, line: string): string {
  return sign !== undefined && line.startsWith(sign) ? line.slice(sign.length).trim() : '';
}

function callIn({ text, files, forwardedFrom, replyTo }: LegacyMessage): Call | undefined {
  const found = callForm.exec(text);
  if (!found || (files?.[0] ?? forwardedFrom ?? replyTo) !== undefined) return undefined;
  const [, word, video, minutes, seconds] = found;
  const call: Call = {
    type: 'call',
    video: video !== undefined,
    ...(word !== undefined && { outcome: word === 'Missed' ? 'missed' : 'declined' }),
    ...(minutes !== undefined && { outcome: 'completed', seconds: Number(minutes) * 60 + Number(seconds) }),
  };
  return fallbackText(call) === text ? call : undefined;
}
