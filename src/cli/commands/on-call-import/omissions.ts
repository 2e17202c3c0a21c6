import type { z } from 'zod';
import { Unreadable, parsed } from './source-api.js';

/** `isUnread`: the source didn't deliver something that belongs in the file. */
export type Omission = { readonly subject: string; readonly text: string; readonly isUnread: boolean };

const maxQuoted = 100;

/** A foreign name within a sentence. */
export function quoted(name: string): string {
  return `"${name.length > maxQuoted ? `${name.slice(0, maxQuoted)}…` : name}"`;
}

/** Everything that an import leaves out or changes. */
export class Omissions {
  private readonly byText = new Map<string, Omission>();

  /** Sorted by subject, because responses arrive in any order. */
  get all(): readonly Omission[] {
    return [...this.byText].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
  }

  add(subject: string, text: string, isUnread = false): void {
    this.byText.set(`${subject}\n${text}`, { subject, text, isUnread });
  }

  /** The result of `reading`. If the source refuses it, that is listed and the result is undefined. */
  async unlessUnreadable<T>(subject: string, what: string, reading: Promise<T>): Promise<T | undefined> {
    return this.attempt(reading, (why) => this.add(subject, `Couldn't read ${what}: ${why}.`, true));
  }

  /** Lists things that Holdfast has no equivalent for. Many plans lack them, so a refusal isn't a failure. */
  async unsupported(subject: string, what: string, reading: Promise<readonly string[]>): Promise<void> {
    const names = await this.attempt(reading, (why) =>
      this.add(subject, `Couldn't check for ${what}, which aren't imported: ${why}.`),
    );
    if (names?.length) this.add(subject, `These ${what} aren't imported: ${names.map(quoted).join(', ')}.`);
  }

  /** The items that have the expected form. Each other one is listed. */
  wellFormed<T>(subject: string, schema: z.ZodType<T>, items: readonly unknown[] = []): T[] {
    return items.flatMap((item, i) => {
      try {
        return [parsed(schema, item)];
      } catch (error) {
        if (!(error instanceof Unreadable)) throw error;
        const { name } = Object(item) as { name?: unknown };
        const which = typeof name === 'string' ? quoted(name) : `entry ${i + 1}`;
        this.add(subject, `Couldn't read ${which}: ${error.message}.`, true);
        return [];
      }
    });
  }

  private async attempt<T>(reading: Promise<T>, onRefusal: (why: string) => void): Promise<T | undefined> {
    try {
      return await reading;
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      onRefusal(error.message);
      return undefined;
    }
  }
}
