import { buttonText, questionText } from '../../../client/display-text/button-text.js';
import { systemRandom } from '../../../client/async/random.js';
import { printable } from '../../../client/display-text/printable.js';
import { InteractionClient, type Button, type PressRequest } from '../../../client/rpc/interaction-client.js';
import type { ChatSession } from '../../../client/chat-session.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { sentence } from '../../widgets/form.js';
import type { PanelOpener } from '../../widgets/panel.js';

type Parts = { readonly session: ChatSession; readonly say: (text: string) => void };

/** One for each possible button. j, k, o and x have other meanings. */
const keys = '123456789abcdefghilmnpqrs';

export function buttonChoices(
  host: PanelOpener,
  { session, say }: Parts,
  place: Pick<PressRequest, 'conversationId' | 'seq' | 'ephemeralId'>,
  buttons: readonly Button[],
): readonly Choice[] {
  return buttons.map((button, at) => {
    const press = { ...place, buttonId: button.id, rowId: button.rowId, clientPressId: systemRandom.id() };
    const run = async () => {
      await InteractionClient.of(session.client).press(press);
      host.close();
      say(`Pressed: ${buttonText(button)}`);
    };
    const [label, question] = [buttonText(button), questionText(button)];
    const ask = (text: string) => {
      const cancel = { key: 'n', label: 'cancel', run: () => host.back() };
      host.show(new ChoicePanel(host, 'Confirm', text, [cancel, { key: 'y', label, run }]));
    };
    return { key: keys.charAt(at), label, run: question === undefined ? run : () => ask(question) };
  });
}

/** Shows the ephemeral replies one at a time, newest first. */
export async function showEphemeral(host: PanelOpener, parts: Parts, at = 0): Promise<void> {
  const client = InteractionClient.of(parts.session.client);
  try {
    const replies = await client.listEphemeral();
    const reply = replies.at(-1 - at);
    if (!reply) {
      host.close();
      parts.say('There are no replies from bots.');
      return;
    }
    const { id, conversationId, bot, text, buttons } = reply;
    host.show(
      new ChoicePanel(host, 'Only visible to you', printable(`${bot}: ${text}`, true), [
        ...buttonChoices(host, parts, { conversationId, ephemeralId: id }, buttons),
        {
          key: 'x',
          label: 'dismiss',
          run: async () => {
            await client.dismissEphemeral({ id });
            host.close();
          },
        },
        ...(at + 1 < replies.length
          ? [{ key: 'o', label: 'older', run: () => showEphemeral(host, parts, at + 1) }]
          : []),
      ]),
    );
  } catch (error) {
    parts.say(sentence(error));
  }
}
