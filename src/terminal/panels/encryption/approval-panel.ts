import type { CompareEmoji } from '../../../client/encryption/approval.js';
import type { Look } from '../../render/row.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { sentence } from '../../widgets/form.js';
import type { PanelOpener } from '../../widgets/panel.js';

export type ApprovalSide = {
  readonly title: string;
  /** Shown while the other device has its turn. */
  readonly waiting: string;
  readonly done: string;
  readonly run: (compare: CompareEmoji, signal: AbortSignal) => Promise<void>;
};

/** Runs either side of an approval. Closing its panel cancels it. */
export async function showApproval(
  host: PanelOpener,
  say: (text: string, tone?: Look['tone']) => void,
  { title, waiting, done, run }: ApprovalSide,
): Promise<void> {
  const stop = new AbortController();
  const show = (text: string, choices: readonly Choice[], close: () => void) =>
    host.show(Object.assign(new ChoicePanel(host, title, text, choices), { close }));
  const compare: CompareEmoji = async (emoji) =>
    new Promise((resolve) => {
      const answer = (matches: boolean) => () => {
        resolve(matches);
        host.back();
      };
      const list = emoji.map(({ symbol, name }) => `${symbol}  ${name}`).join('\n');
      const choices = [
        { key: 'n', label: "they don't match", run: answer(false) },
        { key: 'y', label: 'they match', run: answer(true) },
      ];
      show(`Does your other device show the same emoji, in the same order?\n\n${list}`, choices, () =>
        resolve(false),
      );
    });
  show(waiting, [{ key: 'n', label: 'cancel', run: () => host.back() }], () => stop.abort());
  const problem = await run(compare, stop.signal).then(() => undefined, sentence);
  if (stop.signal.aborted) return;
  host.close();
  say(problem ?? done, problem === undefined ? 'good' : 'bad');
}
