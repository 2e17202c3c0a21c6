import { pollState } from '../../client/display-text/poll-state.js';
import { printable } from '../../client/display-text/printable.js';
import type { Poll, PollOption } from '../../model/content/content.js';
import { behind } from '../render/formatted-rows.js';
import { row, type Row } from '../render/row.js';
import { wrap } from '../render/text.js';

const barColumns = 8;
const minColumnsForBars = 32;

/** The options of a poll with their votes, and its state. */
export function pollRows(poll: Poll, columns: number): readonly Row[] {
  const most = Math.max(1, ...poll.options.map(({ votes }) => votes));
  const options = poll.options.flatMap((option) => {
    const { text, votes, own } = option;
    const filled = Math.ceil((votes / most) * barColumns);
    const bar: Row = [
      { text: '█'.repeat(filled), tone: own ? 'own' : undefined },
      { text: `${'░'.repeat(barColumns - filled)} `, dim: true },
    ];
    const sign: Row = [
      { text: `${voteBox(poll, option)} ${String(votes).padStart(String(most).length)} `, bold: own },
      ...(columns < minColumnsForBars ? [] : bar),
    ];
    return behind(sign, columns, (room) =>
      wrap(printable(text), room).map((line) => row(line, { bold: own })),
    );
  });
  return [...options, ...wrap(pollState(poll), columns).map((line) => row(line, { dim: true }))];
}

export function voteBox({ single }: Poll, { own }: PollOption): string {
  const mark = own ? 'x' : ' ';
  return single ? `(${mark})` : `[${mark}]`;
}
