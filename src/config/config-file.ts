import { readFileSync } from 'node:fs';
import {
  findNodeAtLocation,
  getNodeValue,
  parseTree,
  printParseErrorCode,
  type Node,
  type ParseError,
} from 'jsonc-parser';
import { EncodingError, decodeText } from '../platform/text/decode-text.js';
import { whyUnreadable } from '../platform/text/why-unreadable.js';

/** An invalid configuration. The message is one line that names the key, and the program exits with status 2. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  /** The top-level key that it is about, if known. */
  declare readonly key?: string | undefined;
}

export type KeyPath = readonly (string | number)[];

/** Messages for frequent mistakes, by the parser's error code. */
const mistakes: Readonly<Record<string, string>> = {
  InvalidSymbol: 'is not a valid key or value. Put keys and text in straight double quotes, "like this".',
  PropertyNameExpected: 'was found where a quoted key is expected',
  ValueExpected: 'was found where a value is expected',
  ColonExpected: 'was found where a colon is expected after a key',
  CommaExpected: 'needs a comma before it',
  CloseBraceExpected: 'is the end of the file, but a closing } is missing',
  CloseBracketExpected: 'is the end of the file, but a closing ] is missing',
  EndOfFileExpected: 'comes after the end of the configuration',
  UnexpectedEndOfComment: 'starts a comment that is never closed',
  UnexpectedEndOfString: 'has no closing quote',
  InvalidCharacter: 'contains a tab or line break inside a string',
  InvalidEscapeCharacter: 'contains a single backslash. Write it twice, as in "C:\\\\folder".',
};

/**
 * A configuration file in JSON, which may have comments and trailing commas (JSONC). It is encoded as UTF-8, or as UTF-16
 * with a byte order mark. Errors name the line.
 */
export class ConfigFile {
  private constructor(
    private readonly name: string,
    readonly text: string,
    private readonly root: Node | undefined,
  ) {}

  /** `path`: undefined for an empty configuration. Throws ConfigError. */
  static read(path: string | undefined): ConfigFile {
    return ConfigFile.parse(
      path ?? 'the configuration',
      path === undefined ? '{}' : decode(path, readBytes(path)),
    );
  }

  /** `name`: for messages. Throws ConfigError. */
  static parse(name: string, text: string): ConfigFile {
    if (text.trim() === '')
      throw new ConfigError(`${name} is empty. To use the default settings, write {} in the file.`);
    const errors: ParseError[] = [];
    const root = parseTree(text, errors, { allowTrailingComma: true });
    const file = new ConfigFile(name, text, root);
    file.refuseBackupKey();
    if (errors[0]) throw file.malformed(errors[0]);
    if (root) file.refuseRepeatedKeys(root, []);
    return file;
  }

  /** The same file without these top-level keys. */
  without(keys: readonly string[]): ConfigFile {
    if (this.root?.type !== 'object') return this;
    const children = (this.root.children ?? []).filter(
      (property) => !keys.includes(String(property.children?.[0]?.value)),
    );
    return new ConfigFile(this.name, this.text, { ...this.root, children });
  }

  get content(): unknown {
    return this.root && (getNodeValue(this.root) as unknown);
  }

  /** `path`: the key, which may be missing in the file. It is the subject of the sentence that `message` completes. */
  error(path: KeyPath, message: string): ConfigError {
    const subject = [this.name, this.lineOf(path), path.join('.')].filter(Boolean).join(': ');
    const error = new ConfigError(`${subject} ${message}`);
    return Object.assign(error, { key: path[0]?.toString() });
  }

  /** Comes before all other checks, whose messages could repeat the key. */
  private refuseBackupKey(): void {
    const offset = this.text.search(/AGE-SECRET-KEY-(PQ-)?1\w/i);
    if (offset < 0) return;
    throw new ConfigError(
      `${this.name}: ` +
        `${this.line(offset)} contains a private key, which must not be stored on a server. "backup.recipients" needs the public key. To print the public key, run "age-keygen -y KEYFILE".`,
    );
  }

  /** The parser would silently keep the last one, and so drop a pasted block of settings. */
  private refuseRepeatedKeys(node: Node, path: KeyPath): void {
    const seen = new Set<string | number>();
    for (const [index, child] of (node.children ?? []).entries()) {
      const [name, value = child] = child.type === 'property' ? (child.children ?? []) : [];
      const key = name ? String(name.value) : index;
      if (seen.has(key))
        throw this.error(
          [...path, key],
          `appears again on ${this.line(child.offset)}. Merge the two entries.`,
        );
      seen.add(key);
      this.refuseRepeatedKeys(value, [...path, key]);
    }
  }

  private lineOf(path: KeyPath): string | undefined {
    for (let length = path.length; length > 0; length -= 1) {
      const node = this.root && findNodeAtLocation(this.root, path.slice(0, length));
      // The value can be below the line of its key.
      if (node) return this.line((node.parent?.type === 'property' ? node.parent : node).offset);
    }
    return undefined;
  }

  private line(offset: number): string {
    return `line ${this.text.slice(0, offset).split(/\r\n|\r|\n/).length}`;
  }

  private malformed({ error, offset, length }: ParseError): ConfigError {
    const found = this.text.slice(offset, offset + Math.max(1, length)).split(/[\r\n]/, 1)[0] ?? '';
    const shown = found.trim() === '' ? 'this' : found.slice(0, 40);
    const mistake = mistakes[printParseErrorCode(error)] ?? 'is not allowed here';
    return new ConfigError(`${this.name} is not valid JSON: ${this.line(offset)}: ${shown} ${mistake}`);
  }
}

function readBytes(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    throw new ConfigError(`${path} cannot be read: ${whyUnreadable(cause)}`, { cause });
  }
}

function decode(path: string, bytes: Buffer): string {
  try {
    return decodeText(bytes);
  } catch (cause) {
    if (!(cause instanceof EncodingError)) throw cause;
    throw new ConfigError(`${path}: ${cause.message}`, { cause });
  }
}
