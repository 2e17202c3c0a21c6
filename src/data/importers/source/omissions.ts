/**
 * What an import leaves out or changes, apart from the things that a `Tally` counts: each with the reason. The keys are in
 * the output of --json. A dry run finds all of them, except `emoji_image` and `emoji_limit`.
 */
export const whyOmitted = {
  folder_missing:
    'Channels without a folder of messages, while other folders match no channel (rename those folders, then import again)',
  workspace: 'Folders of other Slack workspaces, which need their own import',
  unreadable: 'Files that could not be read',
  passed_over: 'Symbolic links, and files with the same name as another file',
  unused_files: 'Other files in the export, such as logs, which belong to no message or custom emoji',
  unknown_lines: 'Lines of an unknown type',
  unknown_parts: 'Parts of messages of an unknown type (the plain text of each message is kept)',
  canvases: 'Canvases, which Holdfast does not have',
  lists: 'Lists, which Holdfast does not have',
  transcripts: 'Huddle transcripts, which Holdfast does not have',
  roles: 'Roles, because Holdfast has its own',
  schemes: 'Permission schemes, because Holdfast has its own permissions',
  previews: 'Link previews (the links are kept)',
  controls: 'Buttons and menus that only work with their Slack app',
  pins: 'Pins of files, or of messages that are not in the export',
  saved: 'Saved messages, which are personal settings (the messages are kept)',
  edits: 'Edits to messages that were imported earlier, because the new text is too long',
  direct_topics: 'Headers of direct messages, which have no topic in Holdfast',
  profiles: 'Profile photos, phone numbers, statuses and custom profile fields, which imports do not copy',
  shortened: 'The ends of names, job titles and topics that are too long',
  emoji_renamed:
    'Names of custom emoji that Holdfast does not allow (the emoji are imported under new names)',
  emoji_missing: 'Custom emoji whose images are not in the export',
  emoji_standard: 'Custom emoji with the same name as a standard emoji',
  emoji_too_large: 'Custom emoji whose images are over the size limit',
  emoji_image: 'Custom emoji whose images are damaged, in an unsupported format, or too wide or tall',
  emoji_limit: "Custom emoji over the workspace's limit",
  emoji_no_owner: 'Custom emoji, because the export has no people to own them',
} as const;
export type Omitted = keyof typeof whyOmitted;

/** `names`: the first different ones, each on one line. They come from the export, so show them only as plain text. */
export type Named = { count: number; readonly names: string[] };
export type Omission = Named & { readonly why: Omitted };

export const mostNames = 50;
const maxNameLength = 200;

export function addName({ names }: Named, given: string | undefined): void {
  if (given === undefined || names.length >= mostNames || names.includes(given)) return;
  const name = given
    .slice(0, maxNameLength)
    .toWellFormed()
    .replace(/[\s\p{Cc}\p{Bidi_C}]+/gu, ' ')
    .trim();
  if (name !== '' && !names.includes(name)) names.push(name);
}

export class Omissions {
  private readonly found = new Map<Omitted, Omission>();

  constructor(earlier: readonly Omission[] = []) {
    for (const one of structuredClone(earlier)) this.found.set(one.why, one);
  }

  add(why: Omitted, name?: string): void {
    const entry = this.found.get(why) ?? { why, count: 0, names: [] };
    this.found.set(why, entry);
    entry.count += 1;
    addName(entry, name);
  }

  /** In the order of `whyOmitted`, which begins with what needs the reader's attention. */
  list(): readonly Omission[] {
    return Object.keys(whyOmitted).flatMap((why) => this.found.get(why as Omitted) ?? []);
  }
}
