import { onDemand } from './on-demand.js';
import type { VerifyDialogProps } from './screens/verify-screen.js';

/** Shows the safety number for a person, and lets the user verify them or accept their new keys. */
export const VerifyDialog = onDemand<VerifyDialogProps>((chunk) => chunk.VerifyScreen);
