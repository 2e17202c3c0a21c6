import { CliError, exitStatus } from '../errors/cli-error.js';
import { openTarget } from './export-target.js';

/** Writes a file that gets its name only once it is complete, or standard output for `-`. Returns the number of lines. */
export async function writeParts(
  path: string,
  parts: (signal: AbortSignal) => AsyncIterable<string>,
): Promise<number> {
  const target = await openTarget(path);
  const stop = new AbortController();
  const onSignal = () => stop.abort();
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  let lines = 0;
  try {
    for await (const text of parts(stop.signal)) {
      await target.write(text);
      lines += text.split('\n').length - 1;
    }
    await target.finish();
  } catch (error) {
    await target.discard();
    if (stop.signal.aborted) throw new CliError(exitStatus.interrupted, 'Interrupted. Nothing was exported.');
    throw error;
  } finally {
    process.off('SIGINT', onSignal).off('SIGTERM', onSignal);
  }
  return lines;
}
