import client from '../../../locales/client/en.json' with { type: 'json' };
import page from '../../../locales/page/en.json' with { type: 'json' };
import { Translator } from '../../../src/model/i18n/translator.js';

export type MessageKey = keyof typeof client | keyof typeof page;

/** What follows `Prefix.` in the keys of messages. */
export type KeysUnder<Prefix extends string, Key = MessageKey> = Key extends `${Prefix}.${infer Rest}`
  ? Rest
  : never;

/** In a build, the texts of some screens are added when their code arrives (`groupedTexts` in vite.config.ts). */
export const englishTexts = { ...client, ...page };

export const pageMessages = new Translator<MessageKey>(englishTexts);

/** A text in the page's language. Call it while rendering: other languages arrive after the modules. */
export const { t } = pageMessages;

/** For `fileTitle` and `titledExcerpt` of the client library. */
export function fileTitles(): { voiceMessage: string; sticker: string } {
  return { voiceMessage: t('conversation.voiceMessage'), sticker: t('conversation.sticker') };
}
