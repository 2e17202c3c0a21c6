/** The reason why the server cannot start or continue, in one line. The program exits with status 1. */
export class StartError extends Error {
  override readonly name = 'StartError';
}
