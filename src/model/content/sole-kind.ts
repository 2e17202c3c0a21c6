import type { FileKind } from './file-kind.js';

type Message = {
  readonly withoutText?: true;
  readonly files?: readonly { readonly kind?: FileKind | undefined }[];
};

/** The voice message or sticker of a message that has nothing else. */
export function soleKind({ withoutText, files = [] }: Message): FileKind | undefined {
  return withoutText && files.length === 1 ? files[0]?.kind : undefined;
}
