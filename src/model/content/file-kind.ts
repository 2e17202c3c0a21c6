/** What an attachment is, unless it is an ordinary file. */
export type FileKind = Voice | Sticker;

/** `waveform`: 1 to 64 levels from 0 to `maxLevel`. */
export type Voice = {
  readonly type: 'voice';
  readonly seconds: number;
  readonly waveform: readonly number[];
};

/** `id`: eight hexadecimal digits that all its copies share. `mood`: only of the stickers that come with Holdfast. */
export type Sticker = { readonly type: 'sticker'; readonly id: string; readonly mood?: string };

/** What the servers find out about a file's content. */
export type Media = {
  readonly type: string;
  readonly size: number;
  readonly width?: number;
  readonly height?: number;
};

export const maxLevel = 255;
/** Maximum width and height of a sticker in pixels. */
export const stickerSide = 512;
/** Enough for a PNG of that size which can't be compressed. */
const maxStickerBytes = 1_200_000;
/** A voice message is loaded whole. Browsers that ignore the wanted bit rate record with up to 256 kbit/s. */
const maxVoiceBytes = { atOnce: 500_000, perSecond: 32_000, inAll: 30_000_000 };

/** Whether a file with this content can be of the kind. Older servers have stored all WebM as video. */
export function fitsKind(kind: FileKind, { type, size, width = 0, height = 0 }: Media): boolean {
  if (kind.type === 'sticker')
    return (
      /^image\/(?:webp|png)$/.test(type) && size <= maxStickerBytes && Math.max(width, height) <= stickerSide
    );
  const { atOnce, perSecond, inAll } = maxVoiceBytes;
  return (
    /^(?:audio\/|video\/webm$|application\/ogg$)/.test(type) &&
    size <= Math.min(atOnce + kind.seconds * perSecond, inAll)
  );
}
