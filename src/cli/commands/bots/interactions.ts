import type { Command } from 'commander';
import { buttonText, questionText } from '../../../client/display-text/button-text.js';
import { systemRandom } from '../../../client/async/random.js';
import { printableLines } from '../../../client/display-text/printable-lines.js';
import { printable } from '../../../client/display-text/printable.js';
import { InteractionClient } from '../../../client/rpc/interaction-client.js';
import { seqFrom } from '../../arguments/message-number.js';
import { conversationOf, whoHelp } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { buttonJson } from '../../json/content-json.js';
import { act, examples } from '../../session/command.js';
import { canAsk, confirm } from '../../session/confirmation.js';

export function addInteractionCommands(program: Command): void {
  program
    .command('press')
    .argument('<who>', whoHelp)
    .argument('<number>', 'the message number, or the ID of a reply shown by "ephemeral"')
    .argument('<button>', "the button's label, or its position starting at 1")
    .description("press a button in a bot's message")
    .addHelpText('after', examples("holdfast press '#ops' 12 Approve"))
    .action(
      act(async (session, [who = '', number = '', typed = '']) => {
        const { client } = await session.loggedIn();
        const interactions = InteractionClient.of(client);
        const conversationId = await conversationOf(client, who);
        const reply = (await interactions.listEphemeral()).find(({ id }) => id === number);
        const [message] = reply ? [] : await client.changes.get({ conversationId, seqs: [seqFrom(number)] });
        const buttons =
          reply?.buttons ?? (message?.content?.type === 'buttons' ? message.content.buttons : []);
        const named = buttons.filter(({ label }) => label.toLowerCase() === typed.toLowerCase());
        if (named.length > 1)
          throw new CliError(
            exitStatus.usage,
            'More than one button has this label. Use its position instead.',
          );
        const button = named[0] ?? buttons[Number(typed) - 1];
        if (!button)
          throw new CliError(exitStatus.refused, 'There is no such button. (BUTTON_NOT_FOUND)', {
            reason: 'BUTTON_NOT_FOUND',
          });
        const question = questionText(button);
        // A script has nobody to ask, and names its button on purpose.
        if (question !== undefined) await confirm(session, { question, effect: '', yes: !canAsk(session) });
        await interactions.press({
          conversationId,
          ...(reply ? { ephemeralId: reply.id } : { seq: seqFrom(number) }),
          buttonId: button.id,
          rowId: button.rowId,
          clientPressId: systemRandom.id(),
        });
        session.output.print(`Pressed: ${buttonText(button)}`, buttonJson(button));
      }),
    );

  program
    .command('ephemeral')
    .option('--dismiss', 'dismiss the replies after showing them')
    .description('show bot replies that only you can see')
    .addHelpText('after', examples('holdfast ephemeral --dismiss'))
    .action(
      act<{ dismiss?: boolean }>(async (session, _, { dismiss }) => {
        const interactions = InteractionClient.of((await session.loggedIn()).client);
        const replies = await interactions.listEphemeral();
        if (replies.length === 0) session.output.note('There are no private replies from bots.');
        for (const { id, conversationId, bot, text, buttons } of replies) {
          const said = `${printable(`${id}  ${bot}`)} (only you see this): ${printableLines(text)}`;
          session.output.print([said, ...buttons.map(buttonText)].join('\n       '), {
            id,
            conversation_id: conversationId,
            bot,
            text,
            buttons: buttons.map(buttonJson),
          });
        }
        await session.output.delivered();
        if (dismiss) for (const { id } of replies) await interactions.dismissEphemeral({ id });
      }),
    );
}
