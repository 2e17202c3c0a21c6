import { z } from 'zod';
import { features } from '../../../features/features.js';
import { accountLine, isCoreLine, latest, otherCoreLines, versionOfCoreLine } from '../format/export-line.js';
import type { FormatVersion, Line } from '../format/export-line.js';
import type { AccountLines, Section } from '../format/export-part.js';
import { shapeOf, versionOfFields, versionOfValue } from '../format/export-part.js';

const declared = features
  .flatMap((feature) => feature.exportLines ?? [])
  .sort((one, other) => one.position - other.position);

export const accountFields = declared.filter((part) => part.kind === 'accountField');
export const accountLineParts = declared.filter((part) => part.kind === 'accountLines');
export const sections = declared.filter((part) => part.kind === 'section');

const lineParts = [...accountLineParts, ...sections];
const byType = new Map(
  lineParts.flatMap((part) => part.schemas.map(({ shape }) => [shape.type.value, part] as const)),
);

/** Every line of an export. docs/api/export-format.md describes them and their order. */
export const exportLine: z.ZodType<Line> = z.discriminatedUnion('type', [
  accountLine.extend(shapeOf(accountFields)) as typeof accountLine,
  ...otherCoreLines,
  ...lineParts.flatMap(({ schemas }) => schemas),
]);

/** For a line that is no `CoreLine`. */
export function partOf({ type }: Line): AccountLines | Section {
  const part = byType.get(type);
  if (!part) throw new TypeError(`no part of an export has the line '${type}'`);
  return part;
}

/** The oldest version of the format that has this line. */
export function versionOf(line: Line): FormatVersion {
  if (!isCoreLine(line)) return versionOfValue(partOf(line), line);
  const version = versionOfCoreLine(line);
  return line.type === 'account' ? latest(version, versionOfFields(line, accountFields)) : version;
}
