import { slackText } from '../../chat/bots/incoming-webhooks/slack-post.js';
import type { Button } from '../../model/content/content.js';
import { idOf } from './ids.js';
import { SlackError } from './method.js';
import type { SlackCall } from './method.js';

/** Converts `text`, `blocks` and `attachments`. */
export async function parsePost({ call, args }: SlackCall): Promise<{ text: string; buttons: Button[] }> {
  const ids = new Set<string>();
  let text = await slackText(args, { person: (id) => void ids.add(id) });
  if (ids.size > 0) {
    const people = await call.chat.profiles.get([...ids].flatMap((id) => idOf('U', id) ?? []).slice(0, 200));
    text = await slackText(args, {
      person: (id) => people.find((one) => !one.deleted && one.accountId === idOf('U', id))?.username,
    });
  }
  const buttons = args.parts('blocks').flatMap((block, row) =>
    [...block.parts('elements'), block.part('accessory')]
      .filter((one) => one.text('type') === 'button')
      .map((one, i): Button => {
        const [style, value, url] = [one.text('style'), one.exact('value'), one.text('url')];
        return {
          id: one.text('action_id') || `button${i}`,
          rowId: block.text('block_id') || `row${row}`,
          label: one.part('text').text('text'),
          ...(value && { value }),
          ...(url && { url }),
          ...((style === 'primary' || style === 'danger') && { style }),
        };
      }),
  );
  if (text === '') throw new SlackError('no_text');
  return { text, buttons };
}
