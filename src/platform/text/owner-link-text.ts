/** Announces the link for the first owner. */
export function ownerLinkText(link: string): string {
  return `This workspace has no owner yet. The first person to open this link becomes its owner:\n  ${link}`;
}
