import { onDemand } from './on-demand.js';
import type { KeysDialogProps } from './screens/keys-screen.js';

/** Takes the user from any state to a device with keys, or explains why that isn't possible. */
export const KeysDialog = onDemand<KeysDialogProps>((chunk) => chunk.KeysScreen);
