import { literal } from '../../../model/markup/literal-text.js';
import { joined } from '../../../model/markup/markup-writer.js';
import { unknownInCards, withCards } from '../source/cards.js';
import { isFields, objects, textIn, word, type Fields } from '../source/json-values.js';
import type { SourceMessage } from '../source/source.js';

/** Old exports have no types. The groups are the post's author. */
const untypedNotice =
  /^@?([\w.-]+) (?:joined|left) the (?:channel|team)\.$|^@?[\w.-]+ added to the (?:channel|team) by @?([\w.-]+)\.$/;

/** A post's message with its cards, in Mattermost's Markdown. */
export function textOfPost(post: Fields): string {
  return withCards(textIn(post, 'message'), cardsOf(post), 'markdown');
}

/** The types of what `textOfPost` can't convert. A plugin draws a post of its own type from data that only it understands. */
export function unknownInPost(post: Fields): readonly string[] {
  const [type, cards] = [textIn(post, 'type'), cardsOf(post)];
  const isDrawn = type.startsWith('custom_') && withCards('', cards, 'markdown') === '';
  return isDrawn ? [type] : unknownInCards(textIn(post, 'message'), cards);
}

function cardsOf(post: Fields): readonly Fields[] {
  const props = isFields(post.props) ? post.props : {};
  const ofApps = objects(props.app_bindings).map(({ label, description, bindings }) => ({
    title: label,
    text: description,
    actions: objects(bindings).map((one) => ({ name: one.label })),
  }));
  // `card` is what the post shows in the sidebar.
  return [...objects(props.attachments), ...ofApps, { text: props.card }].map(withLabels);
}

/** Why a post is not imported, if its reader can tell. */
export function whySkipped(
  post: Fields,
  { text, files }: SourceMessage,
): 'notice' | 'unsupported' | undefined {
  const type = textIn(post, 'type');
  const [, subject, inviter] = (post.type === undefined && !files ? untypedNotice.exec(text) : null) ?? [];
  if (type.startsWith('system_') || (subject ?? inviter) === post.user) return 'notice';
  return type.startsWith('custom_') && text === '' && !files ? 'unsupported' : undefined;
}

/** Buttons and menus become text. The options of an open poll are its buttons. */
function withLabels(card: Fields): Fields {
  const actions = objects(card.actions);
  const label = (value: unknown) => literal(word(value).replace(/\s+/g, ' ').trim());
  // Right below the title, a rule would make a heading of it.
  const text = word(card.text).replace(/^\s*-{3,}\s*\n/, '');
  const isOption = ({ id }: Fields) => /^vote\d+$/.test(word(id));
  const options = actions.filter(isOption).map(({ name }) => `- ${label(name)}`);
  const controls = actions
    .filter((one) => !isOption(one))
    .map(({ name, options: choices }) =>
      joined(
        [
          label(name),
          joined(
            objects(choices).map((one) => label(one.text)),
            ', ',
          ),
        ],
        ': ',
      ),
    );
  return {
    ...card,
    text: joined([...options, text]),
    footer: joined([joined(controls, ' · '), word(card.footer)]),
  };
}
