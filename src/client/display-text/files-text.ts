import { minutesAndSeconds } from '../../model/content/fallback.js';
import type { FileKind } from '../../model/content/file-kind.js';
import { moodNames, moods } from '../../model/content/moods.js';
import type { NewFile } from '../files/file-client.js';
import { fileSize } from '../files/file-name.js';
import { waitingKind } from '../files/waiting-kind.js';
import type { ExcerptPart, FileInfo, SearchHit } from '../types.js';

/** A file that is not uploaded yet has only a name, a size and a kind. */
type NamedFile = FileInfo | (Pick<FileInfo, 'name' | 'size'> & Pick<NewFile, 'kind'>);

const english = { voiceMessage: 'Voice message', sticker: 'Sticker' };

/** What people read in place of the name of a voice message or a sticker. Undefined for other files. */
export function fileTitle(file: NamedFile, words = english): string | undefined {
  const kind = kindOf(file);
  if (!kind) return undefined;
  return kind.type === 'sticker'
    ? words.sticker
    : `${words.voiceMessage}, ${minutesAndSeconds(kind.seconds)}`;
}

/** The excerpt of a hit, or the title of its file if the excerpt is the name of a voice message or a sticker. */
export function titledExcerpt({ message, excerpt }: SearchHit, words = english): readonly ExcerptPart[] {
  const { files = [], withoutText } = message;
  const text = excerpt.map((part) => part.text).join('');
  const file = withoutText && files.length === 1 ? files[0] : files.find(({ name }) => name === text);
  const title = file && fileTitle(file, words);
  return title === undefined ? excerpt : [{ text: title, found: false }];
}

/** Files as a line of text shows them: `[report.pdf, 1.2 MB] [Voice message, 0:07]`. */
export function filesText(files: readonly NamedFile[]): string {
  const textOf = (file: NamedFile): string => {
    const title = fileTitle(file);
    if (title === undefined) return `${file.name}, ${fileSize(file.size)}`;
    const kind = kindOf(file);
    const mood = moods.find((one) => kind?.type === 'sticker' && kind.mood === one);
    return mood ? `${title}: ${moodNames[mood]}` : title;
  };
  return files.map((file) => `[${textOf(file)}]`).join(' ');
}

/** The text and the files of a message. The text is left out if it only repeats the files' names. */
export function textWithFiles(message: {
  readonly text: string;
  readonly files?: readonly NamedFile[] | undefined;
  readonly withoutText?: true;
}): string {
  const { text, files = [], withoutText } = message;
  if (files.length === 0) return text;
  return [...(withoutText || text === '' ? [] : [text]), filesText(files)].join('\n');
}

function kindOf(file: NamedFile): FileKind | undefined {
  return 'clientFileId' in file ? waitingKind(file) : (file.kind ?? undefined);
}
