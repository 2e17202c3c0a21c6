import type { ReadContent } from '../../../storage/blobs/read-content.js';
import type { PreviewPixels } from './files.js';

export type Examined = {
  /** Media type, found from the content. */
  readonly type: string;
  /** As a picture or a video is shown; 0: unknown. */
  readonly width: number;
  readonly height: number;
  /** Whether `preview` can make smaller pictures of it. */
  readonly preview: boolean;
  /** The content without private details; undefined: there are none, or they are to be kept. */
  readonly cleaned?: AsyncIterable<Uint8Array, unknown>;
};

/** Knows the content of files. Runs what could fail on bad input in a process of its own. */
export interface Pictures {
  /**
   * Examines a complete file. Throws ChatError PICTURE_UNREADABLE if private details may be left and can't be
   * removed.
   */
  examine(
    file: { readonly name: string; readonly size: number; readonly keepDetails: boolean },
    read: ReadContent,
  ): Promise<Examined>;
  /**
   * A smaller picture that fits into a square of `pixels`. Throws ChatError PREVIEW_NOT_FOUND if it can't be
   * made. `fileId`: the result is remembered under it.
   */
  preview(
    file: { readonly fileId: string; readonly type: string; readonly size: number },
    read: ReadContent,
    pixels: PreviewPixels,
  ): Promise<{ readonly type: string; readonly bytes: Uint8Array }>;
}

/** Takes every file as it is. */
export const noPictures: Pictures = {
  examine: async () =>
    Promise.resolve({ type: 'application/octet-stream', width: 0, height: 0, preview: false }),
  preview: async () => Promise.reject(new Error('there are no previews')),
};
