/** Announces the link for the first owner. Scripts look for the piped form, so it keeps its released wording. */
export function ownerLinkText(link: string, isTerminal: boolean): string {
  return isTerminal
    ? `This workspace has no owner yet. The first person to open this link becomes its owner:\n  ${link}`
    : `This service has no owner yet. The first person who opens this link becomes its owner:\n  ${link}`;
}
