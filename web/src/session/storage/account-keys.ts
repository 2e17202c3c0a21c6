/** Keys in the local storage that belong to one account. Signing out removes them. */
export function accountKeys(
  accountId: string,
): Readonly<Record<'sections' | 'seenMentions' | 'unsavedRecoveryKey', string>> {
  return {
    sections: `holdfast/sections/${accountId}`,
    seenMentions: `holdfast/seen-mentions/${accountId}`,
    unsavedRecoveryKey: `holdfast/unsaved-recovery-key/${accountId}`,
  };
}
