import type { Route } from '../../rpc/route.js';
import { confirmPresses } from './confirm-presses.js';
import { dismissEphemeral } from './dismiss-ephemeral.js';
import { listCommands } from './list-commands.js';
import { listEphemeral } from './list-ephemeral.js';
import { listPresses } from './list-presses.js';
import { postEphemeral } from './post-ephemeral.js';
import { pressButton } from './press-button.js';
import { replaceEphemeral } from './replace-ephemeral.js';
import { setCommands } from './set-commands.js';

/** The methods of InteractionService. */
export const interactionRoutes: readonly Route[] = [
  confirmPresses,
  dismissEphemeral,
  listCommands,
  listEphemeral,
  listPresses,
  postEphemeral,
  pressButton,
  replaceEphemeral,
  setCommands,
];
