import type { Incident } from '../../model/incidents/incident.js';
import { ClientError } from '../client-error.js';

/**
 * The main step of an operation has succeeded, and a later one hasn't. The message says which. Repeating the operation
 * with the same `clientRequestId` does only what is missing.
 */
export class PartlyDone extends ClientError {
  constructor(
    message: string,
    override readonly cause: ClientError,
    /** Missing if its current state is unknown. */
    readonly incident?: Incident,
  ) {
    super(cause.code, 'INCIDENT_PARTLY_DONE', message, { cause, retryDelay: cause.retryDelay });
  }

  override get worthRepeating(): boolean {
    return this.cause.worthRepeating;
  }

  override get nothingDone(): boolean {
    return false;
  }

  override get final(): boolean {
    return this.cause.final;
  }
}

/** Awaits a step after the main one. `describe` gets the sentence about its failure. */
export async function laterStep<T>(
  step: Promise<T>,
  describe: (cause: string) => string,
  incident?: Incident,
): Promise<T> {
  try {
    return await step;
  } catch (error) {
    throw error instanceof ClientError ? new PartlyDone(describe(error.message), error, incident) : error;
  }
}
