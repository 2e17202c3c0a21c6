import type { EncryptedPlace, EncryptionRecord } from '../../history/encryption-record.js';

export type Step<O extends EncryptionRecord['op']> = EncryptionRecord & { readonly op: O };
export type Write = Step<'send' | 'edit'>;
type Span = { readonly start: number; readonly at: number };
type Membership = { readonly added: Span; readonly removed: Span };

const never: Span = { start: Infinity, at: Infinity };

/** Who was entitled to what, and when. While a change is under way, a message is neither owed nor forbidden. */
export class Entitlements {
  private readonly records: readonly EncryptionRecord[];

  constructor(records: readonly EncryptionRecord[]) {
    this.records = records.toSorted((a, b) => a.start - b.start);
  }

  of<O extends EncryptionRecord['op']>(...ops: readonly O[]): Step<O>[] {
    return this.records.filter((record): record is Step<O> => (ops as readonly string[]).includes(record.op));
  }

  /** The membership that certainly lasted for the whole span. */
  membershipDuring(person: string, place: EncryptedPlace, { start, at }: Span): Membership | undefined {
    return this.memberships(person, place).find(
      ({ added, removed }) => added.at <= start && at < removed.start,
    );
  }

  /** Whether the device certainly had its person's current keys for the whole span. */
  isReady(person: string, device: string, { start, at }: Span): boolean {
    const ready = this.of('recover', 'reset').findLast((one) => one.device === device && endOf(one) <= start);
    if (!ready) return false;
    const replacing = this.of('reset').filter((one) => one.person === person && one.device !== device);
    const ending = this.of('signOut', 'revoke').filter((one) => one.device === device);
    return ![...replacing, ...ending].some((one) => ready.start < one.start && one.start <= at);
  }

  /** When the end of the device's session was acknowledged. */
  endOfDevice(device: string): number {
    const ends = this.of('signOut', 'revoke', 'reset').filter(
      (one) => (one.op === 'reset' ? one.stolen : one.device) === device,
    );
    return Math.min(...ends.map(endOf));
  }

  /** Why the keys that this device has by now must not open the text. Undefined if they may. */
  ban(
    { person, device, at }: Step<'probe'>,
    write: Write,
  ): 'ended-device' | 'removed-member' | 'newcomer' | undefined {
    if (this.endOfDevice(device) < write.start) return 'ended-device';
    const all = this.memberships(person, write.place).filter(({ added }) => added.start < at);
    const later = all.filter(({ removed }) => write.start <= removed.at);
    if (later.some(({ added }) => write.place === 'all' || added.start <= endOf(write))) return undefined;
    return all.length > 0 && all[0] !== later[0] ? 'removed-member' : 'newcomer';
  }

  /** Whether a restore before this time has undone the write. */
  isLost(write: Write, time: number): boolean {
    return this.rewinds(time).some(({ start, at }) => start < endOf(write) && write.start < at);
  }

  /** Whether a restore before this time has undone a reset, which can cost the keys of earlier messages. */
  mayLackKey(write: Write, time: number): boolean {
    return this.rewinds(time).some(
      ({ start, at }) =>
        write.start < at && this.of('reset').some((one) => start < one.start && one.start < at),
    );
  }

  /** From each backup to its restore. */
  private rewinds(before: number): Span[] {
    const backups = this.of('backUp');
    return this.of('restore')
      .filter(({ start }) => start < before)
      .map(({ start, at }) => ({ start: backups.findLast((one) => one.start < start)?.start ?? 0, at }));
  }

  private memberships(person: string, place: EncryptedPlace): Membership[] {
    const own = this.of('add', 'remove', 'leave').filter(
      (one) => one.person === person && one.place === place,
    );
    const spanOf = (one: EncryptionRecord): Span => ({ start: one.start, at: endOf(one) });
    return own.flatMap((one, i) => {
      const next = own.slice(i).find(({ op }) => op !== 'add');
      return one.op === 'add' ? { added: spanOf(one), removed: next ? spanOf(next) : never } : [];
    });
  }
}

/** A step that failed may take effect at any later time. */
export function endOf({ at, failure }: EncryptionRecord): number {
  return failure === undefined ? at : Infinity;
}
