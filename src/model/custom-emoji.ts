/** One of the service's own emoji. `own`: the reader has added it. */
export type CustomEmoji = { readonly name: string; readonly fileId: string; readonly own: boolean };

export const maxCustomEmoji = 10_000;
export const maxEmojiBytes = 1_048_576;
export const maxEmojiSide = 2_048;
export const emojiMediaTypes: readonly string[] = ['image/png', 'image/gif', 'image/jpeg', 'image/webp'];

export function isEmojiName(name: string): boolean {
  return /^[a-z\d_+-]{1,64}$/.test(name);
}

/** People type names with colons or capitals, too. */
export function typedEmojiName(typed: string): string {
  return typed.trim().toLowerCase().replace(/^:|:$/g, '');
}

/** The form in texts, and the key of a reaction, which clients without the picture show. */
export function shortcodeOf(name: string): string {
  return `:${name}:`;
}

/** The name in `:name:`. Undefined for any other text. */
export function nameInShortcode(text: string): string | undefined {
  const name = text.slice(1, -1);
  return text === shortcodeOf(name) && isEmojiName(name) ? name : undefined;
}

/** Splits a text so that each shortcode is a part. 10:30:45 and std::vector::at have none. */
export function splitShortcodes(text: string): readonly string[] {
  return text
    .split(/(?<![A-Za-z\d:])((?::[a-z\d_+-]{1,64}:)+)(?![A-Za-z\d])/)
    .flatMap((part, i) => (i % 2 === 0 ? [part] : part.split(/(?<=:)(?=:)/)))
    .filter((part) => part !== '');
}
