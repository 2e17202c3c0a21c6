import { ConfirmDialog } from '../ui/layout/confirm-dialog.js';

export type Ending = {
  readonly question: string;
  readonly text: string;
  /** Of the button. */
  readonly label: string;
  readonly end: () => Promise<void>;
};

/** Confirms the end of a bot, a token or a hook, whose secret nobody can get back. */
export function RevokeDialog({
  question,
  text,
  label,
  end,
  onClose,
}: Ending & { readonly onClose: () => void }) {
  return <ConfirmDialog title={question} text={text} confirm={label} change={end} onClose={onClose} />;
}
