// The markup of the messages that the library writes. Only a new lead and the people in a page are ever mentioned.
import type { Incident, IncidentChange } from '../../model/incidents/incident.js';
import { literal, withEscapes } from '../../model/markup/literal-text.js';
import { locatedNodes } from '../../model/markup/markup-node.js';
import { mentionedIn, named } from '../../model/markup/mentions.js';
import { parseMarkup } from '../../model/markup/parse-markup.js';
import { changeTexts, statusText, t } from './texts.js';

export function declarationText({ title, severity }: Incident): string {
  const heading = t('incidentClient.declared', { title: `**${literal(title)}**` });
  return withoutMentions(withEscapes([heading, ...changeTexts({ severity })].join(' · ')));
}

export function alertReplyText({ handle }: Incident): string {
  return t('incidentClient.declaredIn', { channel: `#${handle}` });
}

/** Empty if the change is nothing to tell the channel. */
export function changeText(change: IncidentChange): string {
  return changeTexts({ ...change, lead: change.lead ? `@${change.lead}` : '' }).join(' · ');
}

/** For a public incident. */
export function announcementText({ title, handle, status }: Incident, update: string): string {
  const heading = [`**${literal(title)}**`, statusText(status), ...(handle ? [`#${handle}`] : [])];
  return withoutMentions(`${withEscapes(heading.join(' · '))}\n${update}`);
}

export function pageText({ title }: Incident, names: readonly string[], text: string): string {
  const request = text.trim() || withEscapes(t('incidentClient.pageText', { title: literal(title) }));
  return `${withoutMentions(request)}\n${names.map((name) => `@${name}`).join(' ')}`;
}

/** Markup that looks the same, but notifies nobody. */
export function withoutMentions(markup: string): string {
  if (mentionedIn(markup).length === 0) return markup;
  const verbatim = locatedNodes(parseMarkup(markup)).filter(({ node }) =>
    ['code', 'block', 'link', 'mark'].includes(node.kind),
  );
  const escaped = markup.replace(named, (mention: string, _name: string, at: number) =>
    markup[at - 1] === '\\' || verbatim.some(({ from, to }) => from <= at && at < to)
      ? mention
      : `\\${mention}`,
  );
  // A backslash doesn't escape everywhere, but a character reference does.
  return mentionedIn(escaped).length === 0
    ? escaped
    : markup.replace(/[@＠]/g, (sign) => `&#${sign.charCodeAt(0)};`);
}
