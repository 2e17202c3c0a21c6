// The folders beside this file come from scripts/record-release.js.
import { readdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { JsonObject, JsonValue } from '@bufbuild/protobuf';

export type Recording = {
  readonly time: string;
  readonly password: string;
  /** By username. */
  readonly tokens: Readonly<Record<string, string>>;
  readonly reads: readonly { user: string; rpc: string; request: JsonObject; response: JsonValue }[];
  /** A message in an encrypted channel. Since 0.5.0. */
  readonly encrypted?: { user: string; recoveryKey: string; channel: string; text: string };
};

/** A conversation of a recorded client. Only the `stored` texts have reached the server. */
export type Chat = {
  /** For the command line. */
  readonly name: string;
  /** For the browser. */
  readonly route: string;
  readonly stored: readonly string[];
  /** A message in the outbox. */
  readonly waiting: string;
  /** Attached to the waiting message. */
  readonly file?: { readonly name: string; readonly text: string };
  /** An urgent message in the outbox. */
  readonly urgent?: string;
  /** An edit of the last stored message, in the outbox. */
  readonly edit?: string;
  readonly draft: string;
};

/** The file `state.json` in `state.tar.gz`. */
export type State = Recording & {
  /** Where the clients knew their server. */
  readonly address: string;
  readonly webAddress: string;
  /** Dana's. */
  readonly commandLine: readonly Chat[];
  /** Eve's. */
  readonly browser: readonly Chat[];
};

export const versions = readdirSync(import.meta.dirname).filter((name) => /^\d/.test(name));

export function fixture(version: string, name: string): string {
  return join(import.meta.dirname, version, name);
}

/** Variables that start a program's clock at `time`, when no session has expired and no scheduled message is due. */
export async function clockAt(time: string, folder: string): Promise<Record<string, string>> {
  const file = join(folder, 'clock');
  await writeFile(file, String(Date.parse(time) - Date.now()));
  const preload = new URL('../testkit/time/jumping-clock.js', import.meta.url);
  return { JUMPING_CLOCK: file, NODE_OPTIONS: `--import ${preload.href}` };
}
