export type StopSignal = 'SIGTERM' | 'SIGINT' | 'SIGHUP';

/**
 * Ends the program without waiting for its threads, which `process.exit` would do. Uses the signal that stopped the
 * program, or else one that service managers count as a failure.
 */
export function forceExit(signal: StopSignal | undefined): never {
  const name = signal ?? 'SIGKILL';
  process.removeAllListeners(name);
  process.kill(process.pid, name);
  // In a container, the first process is not ended by signals that it sends to itself.
  process.abort();
}
