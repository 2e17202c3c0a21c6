import { onDemand } from './on-demand.js';

export type VerifyDialogProps = {
  readonly username: string;
  readonly onClose: () => void;
  /** Called after `onClose` if the user has verified or accepted the keys. */
  readonly onAccepted?: () => void;
};

/** Shows the safety number for a person, and lets the user verify them or accept their new keys. */
export const VerifyDialog = onDemand<VerifyDialogProps>((chunk) => chunk.VerifyScreen);
