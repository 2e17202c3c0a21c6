import { Tokenizer } from 'htmlparser2';

export type Tag = {
  /** In lower case, like the names of the attributes. */
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
};

export interface TagReader {
  /** Returns false to read no further. */
  open(tag: Tag): boolean;
  close?(name: string): void;
  text?(text: string): void;
  /** In a drawing, `<title/>` and `<style/>` end where they stand. Elsewhere, the rest of the page is their text. */
  isInDrawing?(): boolean;
}

const ignore = (): void => undefined;

/**
 * Reads the tags of a page in one pass. The library's `Parser` would also match them, and its time for a tag grows with
 * the number of those that are still open.
 */
export function readTags(html: string, reader: TagReader): void {
  const nameAt = (start: number, end: number): string => html.slice(start, end).toLowerCase();
  let tag = { name: '', attributes: new Map<string, string>() };
  let [attribute, value] = ['', ''];
  const open = (): void => {
    if (!reader.open(tag)) tokenizer.pause();
  };
  const tokenizer = new Tokenizer(
    {},
    {
      onopentagname: (start, end) => (tag = { name: nameAt(start, end), attributes: new Map() }),
      onattribname: (start, end) => ([attribute, value] = [nameAt(start, end), '']),
      onattribdata: (start, end) => (value += html.slice(start, end)),
      onattribentity: (code) => (value += String.fromCodePoint(code)),
      onattribend: () => tag.attributes.has(attribute) || tag.attributes.set(attribute, value),
      onopentagend: open,
      onselfclosingtag: () => {
        open();
        reader.close?.(tag.name);
      },
      onclosetag: (start, end) => reader.close?.(nameAt(start, end)),
      ontext: (start, end) => reader.text?.(html.slice(start, end)),
      ontextentity: (code) => reader.text?.(String.fromCodePoint(code)),
      isInForeignContext: () => reader.isInDrawing?.() ?? false,
      oncdata: ignore,
      oncomment: ignore,
      ondeclaration: ignore,
      onprocessinginstruction: ignore,
      onend: ignore,
    },
  );
  tokenizer.write(html);
  tokenizer.end();
}
