import { fromMarkdown } from '../markup/from-markdown.js';
import { literal } from '../markup/literal-text.js';
import { anyCode, bold, joined, linked, maxColumns } from '../markup/markup-writer.js';
import { circled } from './colours.js';
import { dateText, escaped, normalizedField, plainText, unescaped } from './mrkdwn.js';
import type { PayloadPart } from './payload-part.js';
import { divider, richText } from './rich-text.js';
import { tableText } from './table.js';

const maxDepth = 12;
/** For the levels of alerts and the states of tasks. */
const symbols = new Map(
  Object.entries({
    info: '🔵',
    success: '🟢',
    warning: '🟡',
    error: '🔴',
    pending: '⚪',
    in_progress: '⏳',
    complete: '✅',
  }),
);

/**
 * Block Kit (https://docs.slack.dev/reference/block-kit) in mrkdwn. Controls need an app of Slack behind them, so only
 * their links and values are shown.
 */
export function blocksText(blocks: readonly PayloadPart[], depth = 0): string {
  const texts = blocks.map((block) => blockText(block, depth)).filter((text) => text !== '');
  // Tables that touch would be read as one.
  return joined(
    texts.map((text, i) => (text.startsWith('|') && texts[i - 1]?.endsWith('|') ? `\n${text}` : text)),
  );
}

/** Also reads elements and text objects, whose types differ from those of blocks. */
function blockText(block: PayloadPart, depth: number): string {
  // The whole group would see a button that is meant for some people.
  if (depth > maxDepth || block.lenient().parts('visible_to_user_ids').length > 0) return '';
  const text = (name: string): string => fieldText(block, name, depth);
  const list = (name: string): string[] => block.parts(name).map((one) => blockText(one, depth + 1));
  switch (block.text('type')) {
    case 'mrkdwn':
      return text('text');
    case 'plain_text':
      return block.text('emoji') === 'false'
        ? plainText(unescaped(block.text('text')))
        : nameText(block.text('text'));
    case 'raw_text':
    case 'raw_number':
      return plainText(block.text('text') || block.text('value'));
    case 'markdown':
      return fromMarkdown(block.text('text')).replace(anyCode, escaped);
    case 'rich_text':
      return richText(block);
    case 'header':
      return bold(text('text'));
    case 'divider':
      return divider;
    case 'section':
      return joined([text('text'), ...list('fields').map(onOneLine), text('accessory')]);
    case 'context':
      // Its pictures are icons.
      return joined(
        block
          .parts('elements')
          .map(
            (one) =>
              nameText(one.text('alt_text')) || (one.has('image_url') ? '' : blockText(one, depth + 1)),
          ),
        ' · ',
      );
    case 'image':
      return labelled(
        text('title') || text('alt_text'),
        block.text('image_url') || block.part('slack_file').text('url'),
      );
    case 'video':
      return joined([
        labelled(bold(text('title') || text('alt_text')), block.text('title_url') || block.text('video_url')),
        text('description'),
        joined([text('author_name'), text('provider_name')], ' · '),
      ]);
    case 'file': {
      const file = block.part('file');
      const name =
        file.text('title') || file.text('name') || block.text('external_id') || block.text('file_id');
      return labelled(`📎 ${nameText(name)}`, file.text('external_url') || file.text('permalink'));
    }
    case 'call': {
      const call = block.part('call').part('v1');
      return labelled(nameText(call.text('name')), call.text('join_url'));
    }
    case 'table':
    case 'data_table': {
      const rows = block.rows('rows').map((row) => row.map((cell) => blockText(cell, depth + 1)));
      const sides = block.cells('column_settings').map((column) => column.text('align'));
      return joined([bold(text('caption')), tableText(rows, sides)]);
    }
    case 'action_cell':
      return text('element') || text('fallback');
    case 'data_visualization':
      return joined([bold(text('title')), chartText(block.part('chart'))]);
    case 'layout': {
      const items = block
        .parts('rows')
        .flatMap((row) => row.parts('items').map((item) => item.part('block')));
      return joined([
        block.text('is_label_visible') === 'false' ? '' : bold(text('label')),
        blocksText(items, depth + 1),
      ]);
    }
    case 'auth_provider':
      return joined([
        labelled(bold(text('name')), block.text('auth_url')),
        ...['description', 'connected_identity', 'connected_context'].map(text),
      ]);
    case 'carousel':
      return joined(list('elements'), '\n\n');
    case 'button':
    case 'icon_button':
      return linked(text('text'), block.text('url'));
    case 'workflow_button':
      return linked(text('text'), block.part('workflow').part('trigger').text('url'));
    case 'overflow':
      return joined(
        block.parts('options').map((one) => linked(fieldText(one, 'text', depth), one.text('url'))),
      );
    case 'checkboxes':
    case 'radio_buttons':
      return choicesText(block, depth);
    default:
      return containerText(block.lenient(), depth);
  }
}

/** Alerts, cards, containers, plans, tasks, inputs and menus share the names of their fields, and so may future blocks. */
function containerText(block: PayloadPart, depth: number): string {
  const text = (name: string): string => fieldText(block, name, depth);
  const whole = joined([
    bold(text('rich_text_title') || text('title') || text('label')),
    text('subtitle'),
    labelled(text('text'), block.text('url')),
    ...['body', 'description', 'details', 'output', 'subtext', 'hero_image', 'fields', 'accessory'].map(text),
    ...['child_blocks', 'blocks', 'tasks', 'element', 'elements', 'sources', 'actions'].map(text),
    ...['initial_value', 'initial_option', 'initial_options', 'initial_date', 'initial_time'].map(text),
    dateText(block.number('initial_date_time')),
    text('hint'),
  ]);
  return circled(symbols.get(block.text('level') || block.text('status')) ?? '', whole || text('fallback'));
}

/** A field that has blocks, elements, a text object, or just text. */
function fieldText(part: PayloadPart, name: string, depth: number): string {
  if (!part.has(name)) return '';
  return part.isObject(name) ? blocksText(part.parts(name), depth + 1) : normalizedField(part.text(name));
}

/** Plain text that can have emoji. */
function nameText(text: string): string {
  return literal(unescaped(text));
}

function labelled(label: string, address: string): string {
  return linked(label, address) || label;
}

/** A bold name above its value is how fields are usually written. */
function onOneLine(field: string): string {
  return field.replace(/^\*([^*\n]+?):?\*:?\n(?!>|&gt;)(?=.+$)/, '*$1*: ');
}

function choicesText(element: PayloadPart, depth: number): string {
  const initial = [...element.parts('initial_options'), ...element.parts('initial_option')];
  const chosen = new Set(initial.map((option) => option.text('value')));
  return joined(
    element
      .parts('options')
      .map((one) => `${chosen.has(one.text('value')) ? '☑' : '☐'} ${blockText(one, depth + 1)}`),
  );
}

/** The numbers of a chart, as a table. */
function chartText(chart: PayloadPart): string {
  const pointOf = (point: PayloadPart): [string, string] => [point.text('label'), point.text('value')];
  const table = (rows: readonly string[][]): string => tableText(rows.map((row) => row.map(plainText)));
  if (chart.has('segments')) {
    const points = chart.parts('segments').map(pointOf);
    return table([points.map(([label]) => label), points.map(([, value]) => value)]);
  }
  const axes = chart.part('axis_config');
  const series = chart.parts('series').slice(0, maxColumns);
  const columns = series.map((one) => new Map(one.parts('data').map(pointOf)));
  const labels = new Set(columns.flatMap((column) => [...column.keys()]));
  const head = [axes.text('x_label'), ...series.map((one) => one.text('name'))];
  const body = [...labels].map((label) => [label, ...columns.map((column) => column.get(label) ?? '')]);
  return joined([plainText(axes.text('y_label')), table([head, ...body])]);
}
