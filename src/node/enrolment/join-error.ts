import { StartError } from '../../process/start-error.js';

/** A reason why a machine cannot join. Its message is one sentence for the operator, and never contains a secret. */
export class JoinError extends StartError {}
