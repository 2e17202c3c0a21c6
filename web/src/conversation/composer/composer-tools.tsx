import { useEffect, useState, useSyncExternalStore } from 'react';
import type { RefObject } from 'react';
import type { Span } from '../../../../src/client/markup/toggle-format.js';
import { EmojiSuggestions, useTypedCodes } from '../emoji/emoji-suggestions.js';
import { typedCode } from '../emoji/emoji-typing.js';
import { typedCommand } from '../../../../src/client/input/typed-name.js';
import { CommandSuggestions } from '../interactions/command-suggestions.js';
import { FormatBar } from './format-bar.js';
import { useListContinuation } from './use-list-continuation.js';
import type { NewMessage } from '../../model/messages/new-message.js';
import { PollButton } from '../polls/poll-button.js';

type FieldProps = { readonly field: RefObject<HTMLTextAreaElement | null>; readonly text: string };

type ComposerToolsProps = FieldProps & {
  /** Undefined while a message is edited. */
  readonly message: NewMessage | undefined;
  readonly conversationId: string | undefined;
};

/** What appears at the message field: formats for a selection, emoji for a colon, and a poll in place of a text. */
export function ComposerTools({ field, text, message, conversationId }: ComposerToolsProps) {
  const query = typedCommand(text);
  const [area, setArea] = useState<HTMLTextAreaElement | null>(null);
  useEffect(() => setArea(field.current), [field]);
  return (
    <>
      {area && <Tools {...{ field, area, text }} />}
      {message && query !== undefined && conversationId !== undefined && (
        <CommandSuggestions {...{ field, query, conversationId }} />
      )}
      {message && <PollButton message={message} isEmpty={text === ''} />}
    </>
  );
}

function Tools({ field, area, text }: FieldProps & { readonly area: HTMLTextAreaElement }) {
  const span = useFieldSelection(area);
  useTypedCodes(area);
  useListContinuation(area);
  useWideField(area, text === '');
  if (!span) return null;
  if (text.slice(span.from, span.to).trim() !== '')
    return <FormatBar field={area} selected={{ ...span, text }} />;
  const typed = span.from === span.to ? typedCode(text.slice(0, span.to)) : undefined;
  return typed && <EmojiSuggestions key={typed.from} field={field} typed={typed} />;
}

/** What is selected in a field. Undefined unless the field has the focus, or the bar of formats beside it. */
function useFieldSelection(field: HTMLTextAreaElement): Span | undefined {
  const [hasFocus, setFocus] = useState(document.activeElement === field);
  useEffect(() => {
    const look = (focused: EventTarget | null) => {
      const bar = focused instanceof Element ? focused.closest('[role=toolbar]') : null;
      setFocus(focused === field || bar?.parentElement === field.parentElement);
    };
    const stop = new AbortController();
    addEventListener('focusin', ({ target }) => look(target), stop);
    addEventListener('focusout', ({ relatedTarget }) => look(relatedTarget), stop);
    look(document.activeElement);
    return () => stop.abort();
  }, [field]);
  const from = useSyncExternalStore(subscribe, () => field.selectionStart);
  const to = useSyncExternalStore(subscribe, () => field.selectionEnd);
  return hasFocus ? { from, to } : undefined;
}

function subscribe(onChange: () => void): () => void {
  document.addEventListener('selectionchange', onChange, true);
  return () => document.removeEventListener('selectionchange', onChange, true);
}

/** Width of the field's box in pixels, below which the buttons leave too little room for several lines. */
const narrow = 480;

/**
 * Gives the text the whole width of a narrow box once it needs a second line. That lasts until the field is empty,
 * because the text may well fit in one wide line.
 */
function useWideField(field: HTMLTextAreaElement, isEmpty: boolean): void {
  useEffect(() => {
    if (isEmpty) return undefined;
    let frame = 0;
    const observer = new ResizeObserver(([entry]) => {
      const isNarrow = (field.parentElement?.clientWidth ?? narrow) < narrow;
      const lines = (entry?.contentRect.height ?? 0) / Number.parseFloat(getComputedStyle(field).lineHeight);
      // An observer must not change the size that it observes.
      if (!isNarrow || lines > 1.5)
        frame = requestAnimationFrame(() => field.toggleAttribute('data-wide', isNarrow));
    });
    observer.observe(field);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      field.removeAttribute('data-wide');
    };
  }, [field, isEmpty]);
}
