import type { ChatClient } from '../../../client/chat-client.js';
import type { Message } from '../../../client/types.js';
import type { Key } from '../../input/key-parser.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { EmojiPanel, usualEmoji } from './emoji-panel.js';

/** Has some reactions at hand with one key each. Whoever types a word looks for others with it. */
export class ReactionPanel extends ChoicePanel {
  private readonly search: () => EmojiPanel;

  constructor(
    host: PanelOpener,
    client: ChatClient,
    { reactions = [] }: Message,
    react: (emoji: string, remove: boolean) => Promise<void>,
  ) {
    const isOwn = (emoji: string) => reactions.some((one) => one.emoji === emoji && one.own);
    const toggle = async (emoji: string) => react(emoji, isOwn(emoji));
    const search = () => {
      const panel = new EmojiPanel(host, client, toggle);
      host.show(panel);
      return panel;
    };
    const offered = [...new Set([...reactions.map(({ emoji }) => emoji), ...usualEmoji])].slice(0, 9);
    const choices = offered.map((emoji, i): Choice => {
      const label = isOwn(emoji) ? `${emoji}  remove` : emoji;
      return { key: String(i + 1), label, run: () => toggle(emoji) };
    });
    const others = { key: '+', label: 'search for another emoji', run: () => void search() };
    super(host, 'React', '', [...choices, others]);
    this.search = search;
  }

  override onKey(key: Key): boolean {
    const isWord = key.type !== 'key' && !/^[1-9+]$/.test(key.text);
    return isWord ? this.search().onKey(key) : super.onKey(key);
  }
}
