import { RemindDialog } from '../reminders/remind-dialog.js';
import { DeleteMessagesDialog } from './delete-messages-dialog.js';
import { EmojiPicker } from '../emoji/emoji-picker.js';
import { AttachmentViewer } from '../../files/attachments/attachment-viewer.js';
import type { Message } from '../../../../src/client/types.js';
import { MoveDialog } from '../threads/move-dialog.js';
import { TitleDialog } from '../threads/title-dialog.js';
import { HandOverDialog } from '../urgent/hand-over-dialog.js';
import { TimelineDialog } from '../urgent/timeline-dialog.js';
import { ForwardDialog } from './forward-dialog.js';
import { ClosePollDialog } from '../polls/close-poll-dialog.js';
import { EditPollDialog } from '../polls/edit-poll-dialog.js';
import { ReactionsDialog } from '../reactions/reactions-dialog.js';
import { ReadersDialog } from './readers-dialog.js';
import { ReportDialog } from './report-dialog.js';
import type { MessageDialog, RowActions } from '../../model/messages/row-actions.js';
import { EditHistoryDialog } from './edit-history-dialog.js';

type MessageDialogsProps = {
  readonly dialog: MessageDialog;
  /** The loaded messages of the conversation. */
  readonly messages: readonly Message[];
  readonly actions: RowActions;
  readonly onClose: () => void;
};

/** The open dialog about a message. */
export function MessageDialogs({ dialog, messages, actions, onClose }: MessageDialogsProps) {
  if ('messages' in dialog) {
    const Chooser = dialog.kind === 'move' ? MoveDialog : ForwardDialog;
    return <Chooser messages={dialog.messages} onClose={onClose} />;
  }
  if (dialog.kind === 'files')
    return <AttachmentViewer dialog={dialog} messages={messages} onClose={onClose} />;
  const { kind, message, emoji } = dialog;
  if (kind === 'versions') return <EditHistoryDialog message={message} onClose={onClose} />;
  if (kind === 'reactions') return <ReactionsDialog message={message} emoji={emoji} onClose={onClose} />;
  if (kind === 'readers') return <ReadersDialog message={message} onClose={onClose} />;
  if (kind === 'title') return <TitleDialog message={message} onClose={onClose} />;
  if (kind === 'report') return <ReportDialog message={message} onClose={onClose} />;
  if (kind === 'remind') return <RemindDialog target={message} onClose={onClose} />;
  if (kind === 'closePoll') return <ClosePollDialog message={message} onClose={onClose} />;
  if (kind === 'handOver') return <HandOverDialog message={message} onClose={onClose} />;
  const current = messages.find(({ seq }) => seq === message.seq) ?? message;
  if (kind === 'editPoll') return <EditPollDialog message={current} onClose={onClose} />;
  if (kind === 'timeline') return <TimelineDialog message={current} onClose={onClose} />;
  if (kind === 'delete') {
    const remove = () => actions.remove(message, true, true);
    return <DeleteMessagesDialog messages={[message]} onDelete={remove} onClose={onClose} />;
  }
  return (
    <EmojiPicker seq={message.seq} onPick={(picked) => actions.react(message, picked)} onClose={onClose} />
  );
}
