import { stat } from 'node:fs/promises';
import { FileCopies } from '../../../client-node/file-copies.js';
import { saveFile } from '../../../client-node/save-file.js';
import { savePaths } from '../../../client-node/save-paths.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { filesText } from '../../../client/display-text/files-text.js';
import { printable } from '../../../client/display-text/printable.js';
import { fileSize, maxFiles, nameToSave } from '../../../client/files/file-name.js';
import { grpcFiles } from '../../../client/files/grpc-file-transfer.js';
import { plainFileName } from '../../../client/files/plain-file-name.js';
import type { WaitingFile } from '../../../client/outbox/outbox-files.js';
import type { FileInfo, Message } from '../../../client/types.js';
import { askBeforeMentioningAll } from '../../conversation/mention-all-question.js';
import type { OpenConversation } from '../../conversation/open-conversation.js';
import { typedPath } from '../../input/typed-paths.js';
import type { Look } from '../../render/row.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { PathPanel } from '../../widgets/path-panel.js';

export type FilePanelsDependencies = {
  readonly session: ChatSession;
  readonly stateFolder: string;
  readonly say: (text: string, tone?: Look['tone']) => void;
};

/** Sends files, and saves those of a message. */
export class FilePanels {
  constructor(
    private readonly host: PanelOpener,
    private readonly parts: FilePanelsDependencies,
  ) {}

  /** What is written in the conversation goes with the files. */
  showSend(open: OpenConversation): void {
    const { closedBecause, draft } = open;
    const isEditing = draft.purpose !== undefined && draft.purpose.kind !== 'reply';
    if (closedBecause !== undefined || isEditing) {
      this.parts.say(`Can't send files: ${closedBecause ?? 'finish or cancel your edit first'}.`, 'bad');
      return;
    }
    askBeforeMentioningAll(this.host, open, () => this.askForFiles(open));
  }

  private askForFiles(open: OpenConversation): void {
    this.host.show(
      new PathPanel(this.host, {
        title: `Send files to ${open.title}`,
        text: "Enter the paths of one or more files. Any message you've typed is sent with them. Metadata, such as where a photo was taken, is removed from images. To send images with their metadata, press Alt-Enter.",
        label: 'Files',
        other: 'keep metadata',
        doing: () => 'Reading files…',
        submit: async (paths, { isOther }) => {
          await this.send(open, paths, isOther ? { keepDetails: true } : {});
          this.host.close();
        },
      }),
    );
  }

  showSave(message: Message): void {
    const { files = [] } = message;
    const [first] = files;
    if (!first) {
      this.parts.say('This message has no files.');
      return;
    }
    let done = 0;
    const size = files.reduce((sum, file) => sum + file.size, 0);
    this.host.show(
      new PathPanel(this.host, {
        title: files.length === 1 ? 'Download this file' : 'Download these files',
        text: printable(filesText(files)),
        label: 'Save to',
        value: files.length === 1 ? typedPath(nameToSave(plainFileName(first))) : './',
        doing: () => `Downloading ${fileSize(done)} of ${fileSize(size)}… Press Esc to cancel.`,
        submit: async ([to], { signal }) => {
          if (to === undefined) throw new Error('Enter a file name or a folder.');
          done = 0;
          const onRead = (bytes: number) => {
            const before = Math.floor((done / size) * 100);
            done += bytes;
            if (Math.floor((done / size) * 100) !== before) this.host.redraw();
          };
          await this.save(message, files, to, { signal, onRead });
          this.host.close();
          this.parts.say(`Downloaded: ${printable(to)}`);
        },
      }),
    );
  }

  private async send(
    open: OpenConversation,
    paths: readonly string[],
    details: { readonly keepDetails?: boolean },
  ): Promise<void> {
    if (paths.length === 0) throw new Error('Enter the path of a file.');
    if (paths.length > maxFiles) throw new Error(`A message can have up to ${maxFiles} files.`);
    const { session, stateFolder } = this.parts;
    const copies = new FileCopies(stateFolder, session.saved.accountId);
    const files: WaitingFile[] = [];
    const { editor, draft, timeline } = open;
    try {
      for (const path of paths) files.push(await copies.add(path, details));
      const text = editor.text.trim() === '' ? '' : editor.text;
      const { purpose } = draft;
      await timeline.send(text, {
        files,
        alsoToGroup: open.alsoToGroup,
        ...(purpose?.kind === 'reply' && { replyTo: purpose.message.seq }),
      });
    } catch (error) {
      for (const { clientFileId } of files) await copies.remove(clientFileId);
      throw error;
    }
    editor.set('');
    draft.purpose = undefined;
    open.forgetFresh();
    await open.toEnd();
    await draft.save();
  }

  private async save(
    { conversationId, seq }: Message,
    files: readonly FileInfo[],
    to: string,
    { signal, onRead }: { readonly signal: AbortSignal; readonly onRead: (bytes: number) => void },
  ): Promise<void> {
    const isFolder = to.endsWith('/') || (await stat(to).catch(() => undefined))?.isDirectory();
    if (!isFolder && files.length > 1) throw new Error('To download several files, enter a folder.');
    const paths = isFolder
      ? savePaths(
          to,
          files.map((file) => ({ name: plainFileName(file) })),
        )
      : [to];
    const calls = grpcFiles(this.parts.session.client);
    for (const [i, { id: fileId, size }] of files.entries()) {
      const place = { fileId, conversationId, seq };
      async function* content() {
        for await (const chunk of calls.download({ place }, { signal })) {
          onRead(chunk.length);
          yield chunk;
        }
      }
      await saveFile(paths[i] ?? '', content(), { size });
    }
  }
}
