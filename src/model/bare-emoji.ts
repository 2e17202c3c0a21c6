/** Without skin tones, and without the sign that asks for colour. */
export function bareEmoji(emoji: string): string {
  return emoji.replace(/\p{Emoji_Modifier}|\ufe0f/gu, '');
}
