import { checkText } from '../../../client/rules/text-validation.js';
import { pollLimits, type PollInput } from '../../../model/content/content.js';
import { fallbackText } from '../../../model/content/fallback.js';
import { row } from '../../render/row.js';
import { wrap } from '../../render/text.js';
import { FormPanel } from '../../widgets/form-panel.js';
import { FieldError } from '../../widgets/form.js';
import { around, type PanelHost, type View } from '../../widgets/panel.js';

const firstOption = 2;
const help = 'To finish, press Enter on an empty option.';

/** The form for a new poll, or for changing the one `before`. */
export class PollForm extends FormPanel {
  constructor(
    host: PanelHost,
    before: PollInput | undefined,
    save: (poll: PollInput) => Promise<void> | void,
  ) {
    super(host, {
      title: before ? 'Edit poll' : 'New poll',
      text: help,
      fields: [
        { label: 'Question', value: before?.question ?? '' },
        { label: 'Single choice (y/N)', value: before?.single ? 'y' : '' },
        ...Array.from({ length: pollLimits.maxOptions }, (_, at) => ({
          label: `Option ${at + 1}`,
          value: before?.options[at]?.text ?? '',
          submitsIfEmpty: true,
        })),
      ],
      doing: 'Saving…',
      submit: async (values) => save(pollFrom(values, before)),
    });
  }

  /** The fields scroll, so that the cursor and a problem are visible on a small screen. */
  override view(columns: number, height = Infinity): View {
    const { rows, cursor } = this.form.view(columns, 'Saving…');
    const count = this.form.values.length;
    const below = [
      ...rows.slice(count),
      ...wrap(help, columns - 2).map((line) => row(` ${line}`, { dim: true })),
    ];
    const { part, from } = around(rows.slice(0, count), cursor?.row ?? 0, Math.max(1, height - below.length));
    return { rows: [...part, ...below], cursor: cursor && { ...cursor, row: cursor.row - from } };
  }
}

/** Votes follow a text that has moved to another field, and stay with one that is reworded in its own. */
export function pollFrom(values: readonly string[], before: PollInput | undefined): PollInput {
  const [question = '', single = '', ...texts] = values.map((value) => value.trim());
  if (question === '') throw new FieldError(0, 'Enter a question.');
  if (!/^(y|yes|n|no)?$/i.test(single))
    throw new FieldError(1, 'Type y for single choice, or n for multiple choice.');
  const earlier = before?.options ?? [];
  const unchanged = texts.map((text, at) => [earlier[at], ...earlier].find((one) => one?.text === text));
  const options = texts.flatMap((text, at) => {
    if (text === '') return [];
    if (texts.indexOf(text) < at) throw new FieldError(firstOption + at, 'Each option must be different.');
    const reworded = unchanged.includes(earlier[at]) ? undefined : earlier[at];
    return { id: (unchanged[at] ?? reworded)?.id ?? 0, text };
  });
  if (options.length < pollLimits.minOptions)
    throw new FieldError(firstOption + texts.indexOf(''), `Enter at least ${pollLimits.minOptions} options.`);
  const poll: PollInput = { type: 'poll', question, options, single: /^y/i.test(single) };
  checkText(fallbackText(poll));
  return poll;
}
