import { useEffect, useState, useSyncExternalStore, type RefObject } from 'react';
import { typedCommand } from '../../../../src/client/input/typed-name.js';
import { CommandSuggestions } from '../commands/command-suggestions.js';
import { EmojiSuggestions, useTypedCodes } from '../emoji/emoji-suggestions.js';
import { typedCode } from '../emoji/emoji-typing.js';
import { useListContinuation } from './use-list-continuation.js';

type FieldProps = { readonly field: RefObject<HTMLTextAreaElement | null>; readonly text: string };

type ComposerToolsProps = FieldProps & {
  readonly isNew: boolean;
  readonly isGroup: boolean;
  readonly conversationId: string | undefined;
};

/** What helps while the user types: commands for a slash, emoji for a colon, and the next item of a list. */
export function ComposerTools({ field, text, isNew, isGroup, conversationId }: ComposerToolsProps) {
  const query = isNew ? typedCommand(text) : undefined;
  const [area, setArea] = useState<HTMLTextAreaElement | null>(null);
  useEffect(() => setArea(field.current), [field]);
  return (
    <>
      {area && <Tools field={field} area={area} text={text} />}
      {query !== undefined && (
        <CommandSuggestions field={field} query={query} conversationId={conversationId} isGroup={isGroup} />
      )}
    </>
  );
}

function Tools({ field, area, text }: FieldProps & { readonly area: HTMLTextAreaElement }) {
  const caret = useSyncExternalStore(subscribe, () =>
    document.activeElement === area && area.selectionStart === area.selectionEnd
      ? area.selectionEnd
      : undefined,
  );
  useTypedCodes(area);
  useListContinuation(area);
  const typed = caret === undefined ? undefined : typedCode(text.slice(0, caret));
  return typed && <EmojiSuggestions key={typed.from} field={field} typed={typed} />;
}

function subscribe(onChange: () => void): () => void {
  const stop = new AbortController();
  for (const type of ['selectionchange', 'focusin', 'focusout'])
    document.addEventListener(type, onChange, { capture: true, signal: stop.signal });
  return () => stop.abort();
}
