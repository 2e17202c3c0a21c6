import { onDemand } from './on-demand.js';

export type KeysDialogProps = {
  readonly onClose: () => void;
  /** Called after `onClose`, if this device has the keys and a new recovery key has been saved. */
  readonly onReady?: (() => void) | undefined;
};

/** Takes the user from any state to a device with keys, or explains why that isn't possible. */
export const KeysDialog = onDemand<KeysDialogProps>((chunk) => chunk.KeysScreen);
