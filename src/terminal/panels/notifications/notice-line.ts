import type { ChatClient } from '../../../client/chat-client.js';
import type { ChatModel } from '../../../client/chat-model.js';
import { noticeText } from '../../../client/display-text/notice-text.js';
import { NoticeClient, type Notice } from '../../../client/rpc/notice-client.js';
import { LiveList } from '../../../client/state/live-list.js';
import type { Message } from '../../../client/types.js';
import type { Row } from '../../render/row.js';
import { cut } from '../../render/text.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';

/** Keeps the most important notice on the screen until it is dismissed. */
export class NoticeLine {
  private readonly list: LiveList<Notice>;

  constructor(
    private readonly client: ChatClient,
    private readonly model: ChatModel,
  ) {
    this.list = new LiveList(async (signal) => NoticeClient.of(client).list({ signal }));
  }

  get all(): readonly Notice[] {
    return this.list.getSnapshot().items ?? [];
  }

  /** Undefined without notices. The keys come first, because a narrow screen cuts the end. */
  get row(): Row | undefined {
    const [first, ...others] = this.all;
    const keys = `Ctrl-O, n${others.length > 0 ? ` (${others.length + 1})` : ''}`;
    return first && [{ text: ` ${keys}: ${noticeText(first)}`, bold: true, tone: 'bad' }];
  }

  start(redraw: () => void): void {
    this.list.subscribe(redraw);
    this.list.start(this.model, 'noticesChanged');
  }

  close(): void {
    this.list.close();
  }

  show(host: PanelOpener, goTo: (message: Message) => void): void {
    const { all } = this;
    const message = all[0]?.message;
    const dismiss = (notices: readonly Notice[]) => async () => {
      await NoticeClient.of(this.client).dismiss(notices.map(({ id }) => id));
      host.close();
    };
    host.show(
      new ChoicePanel(host, 'Notices', all.map((one) => cut(noticeText(one), 400)).join('\n\n'), [
        ...(message ? [{ key: 'g', label: 'go to message', run: () => goTo(message) }] : []),
        { key: 'x', label: all.length > 1 ? 'dismiss the first' : 'dismiss', run: dismiss(all.slice(0, 1)) },
        ...(all.length > 1 ? [{ key: 'a', label: 'dismiss all', run: dismiss(all) }] : []),
        { key: 'n', label: 'back', run: () => host.back() },
      ]),
    );
  }
}
