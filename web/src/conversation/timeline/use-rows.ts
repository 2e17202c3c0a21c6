import { useLayoutEffect, useMemo, useRef } from 'react';
import { rowsOf, withSame, type RowsInput, type Row } from './rows.js';
import type { Reader } from '../../model/messages/use-reader.js';

/** The rows of a conversation. A row stays the same object until it changes. */
export function useRows(
  input: Required<Omit<RowsInput, 'accountId' | 'impliedDay'>> & { readonly reader: Reader },
): readonly Row[] {
  const { messages, hasOlder, pending, reader, newAfter, isFolded, isGone } = input;
  const { accountId } = reader;
  // A thread from today begins with its first message.
  const impliedDay = reader.threadSeq && !hasOlder ? reader.today : undefined;
  const before = useRef<readonly Row[]>([]);
  const rows = useMemo(
    () =>
      withSame(
        rowsOf({ messages, hasOlder, pending, accountId, impliedDay, newAfter, isFolded, isGone }),
        before.current,
      ),
    // In another time zone, days begin at other times. `reader` is then a different object.
    [messages, hasOlder, pending, reader, newAfter, isFolded, isGone],
  );
  useLayoutEffect(() => {
    before.current = rows;
  }, [rows]);
  return rows;
}
