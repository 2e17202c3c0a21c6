import type { PreviewPixels } from '../../features/messaging/files/files.js';

/** What the process that decodes is asked. */
export type DecoderJob =
  /** The media type of a file that begins with these bytes. */
  | { readonly kind: 'type'; readonly start: Uint8Array }
  /**
   * A smaller copy of a picture in WebP. `limit`: pixels of the largest picture that is decoded. `heif`: the
   * program that reads HEIC, if the picture is one.
   */
  | {
      readonly kind: 'shrink';
      readonly path: string;
      readonly pixels: PreviewPixels;
      readonly limit: number;
      readonly heif?: string;
    };

export type DecoderResponse = {
  readonly id: number;
  readonly type?: string | undefined;
  readonly bytes?: Uint8Array;
  /** Why there is no answer. `isOurs`: nothing can be decoded here, whatever the picture. */
  readonly error?: { readonly message: string; readonly isOurs: boolean };
};

export type NumberedJob = { readonly id: number; readonly job: DecoderJob };
