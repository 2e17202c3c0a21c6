import type { SpokenReply } from '../../features/paging/contact-methods/paging-providers.js';
import { shorten } from './provider.js';

/** Twilio takes 4,000 characters of TwiML, and escaping can make a text five times as long. */
const maxSpoken = 400;
/** With the space or the parentheses around them, but without the end of their sentence. */
const urls = /\s*(\(https?:\/\/\S*\)|<?https?:\/\/\S*[^\s.,;:!?)])/gi;
/** People need a moment to wake up, and a voicemail's greeting covers the first time. */
const repetitions = 3;
/** Twilio's basic voices speak only a few languages. */
const voices: Readonly<Record<string, readonly [voice: string, locale: string]>> = {
  ar: ['Zeina', 'arb'],
  de: ['Marlene', 'de-DE'],
  es: ['Conchita', 'es-ES'],
  fr: ['Celine', 'fr-FR'],
  it: ['Carla', 'it-IT'],
  ja: ['Mizuki', 'ja-JP'],
  ko: ['Seoyeon', 'ko-KR'],
  pt: ['Vitoria', 'pt-BR'],
  ru: ['Tatyana', 'ru-RU'],
  tr: ['Filiz', 'tr-TR'],
  zh: ['Zhiyu', 'cmn-CN'],
};

/** Makes Twilio repeat a callback that failed for any reason, and give up on a dead node after 2 seconds. */
export function withRetries(url: string): string {
  return `${url}#rc=5&rp=all&ct=2000`;
}

/** The whole call, so that it speaks even if no node responds. `question.url`: receives the key. */
export function callTwiml(
  text: string,
  language: string,
  question?: { readonly prompt: string; readonly url: string },
): string {
  const spoken = shorten(text.replace(urls, ''), maxSpoken);
  const sentences = question
    ? `${/[.!?。]$/.test(spoken) ? spoken : `${spoken}.`} ${question.prompt}`
    : spoken;
  const speech = `<Pause length="1"/>${say(sentences, language, repetitions)}`;
  return document(question ? gather(question.url, speech) : speech);
}

/** `url`: receives the next key. */
export function replyTwiml({ text, language, askAgain }: SpokenReply, url: string): string {
  const spoken = shorten(text, maxSpoken);
  return document(askAgain ? gather(url, say(spoken, language, repetitions)) : say(spoken, language, 1));
}

export function messageTwiml(text: string | undefined): string {
  return document(text ? `<Message>${escape(text)}</Message>` : '');
}

/** Without a key, the call goes on to the end of the document and hangs up. So voicemail acknowledges nothing. */
function gather(url: string, content: string): string {
  const action = escape(withRetries(url));
  return `<Gather action="${action}" method="POST" numDigits="1" finishOnKey="" timeout="10">${content}</Gather>`;
}

function say(text: string, language: string, loop: number): string {
  const [voice, locale] = voices[language.slice(0, 2)] ?? ['Joanna', 'en-US'];
  return `<Say voice="Polly.${voice}" language="${locale}" loop="${loop}">${escape(text)}</Say>`;
}

function document(content: string): string {
  return `<?xml version="1.0" encoding="UTF-8"?><Response>${content}</Response>`;
}

/** Also for URLs in attributes, which have no quotes. */
function escape(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
