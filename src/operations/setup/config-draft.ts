import { existsSync } from 'node:fs';
import { realpath, stat } from 'node:fs/promises';
import { applyEdits, modify } from 'jsonc-parser';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { ConfigFile } from '../../config/config-file.js';
import type { Settings } from '../../config/join-settings.js';

/** A configuration file with changes that are not written yet. Other keys and comments are kept. */
export class ConfigDraft {
  private constructor(
    readonly path: string,
    readonly file: ConfigFile,
  ) {}

  /** Empty if there is no such file. Throws ConfigError. */
  static read(path: string): ConfigDraft {
    const file = existsSync(path) ? ConfigFile.read(path) : ConfigFile.parse(path, '{}\n');
    const { content } = file;
    if (typeof content !== 'object' || content === null || Array.isArray(content))
      throw file.error([], 'must be a JSON object');
    return new ConfigDraft(path, file);
  }

  get settings(): Settings {
    return this.file.content as Settings;
  }

  /** Undefined leaves a key as it is, and null removes it. */
  with(changes: Settings): ConfigDraft {
    let { text } = this.file;
    for (const [key, value] of Object.entries(changes)) {
      if (value === undefined || JSON.stringify(value) === JSON.stringify(this.settings[key] ?? null))
        continue;
      const formattingOptions = { insertSpaces: true, tabSize: 2 };
      text = applyEdits(text, modify(text, [key], value ?? undefined, { formattingOptions }));
    }
    return new ConfigDraft(this.path, ConfigFile.parse(this.path, text));
  }

  /** Sets only the keys that are missing. */
  withDefaults(defaults: Settings): ConfigDraft {
    return this.with({ ...defaults, ...this.settings });
  }

  /** The file can contain secrets, so only its owner and the service's group may read it. */
  async write(serviceGroup: number | undefined): Promise<void> {
    const path = await realpath(this.path).catch(() => this.path);
    const before = await stat(path).catch(() => undefined);
    await replaceFile(path, async (file) => {
      await file.writeFile(this.file.text);
      if (process.getuid?.() === 0) await file.chown(before?.uid ?? 0, serviceGroup ?? before?.gid ?? 0);
      await file.chmod(serviceGroup === undefined ? (before?.mode ?? 0o600) & 0o770 : 0o640);
    });
  }
}
