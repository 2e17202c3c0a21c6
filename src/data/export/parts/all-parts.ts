import { z } from 'zod';
import { features } from '../../../features/features.js';
import { accountLine, isCoreLine, otherCoreLines, type Line } from '../../../export-format/export-line.js';
import {
  hasNewestField,
  shapeOf,
  type AccountLines,
  type ExportPart,
  type Section,
} from '../../../export-format/export-part.js';
import { factorsField } from './factors-field.js';
import { blockedLines, keywordsField, layoutField } from './personal-parts.js';
import { holdsField, serviceSection } from './service-section.js';

const coreParts = [factorsField, layoutField, keywordsField, blockedLines, holdsField];

/** Those of the core and of all features, ordered by position. */
export const allParts: readonly ExportPart[] = [
  ...coreParts,
  ...features.flatMap((feature) => feature.exportLines ?? []),
].sort((one, other) => one.position - other.position);

export const accountFields = allParts.filter((part) => part.kind === 'accountField');
export const accountLineParts = allParts.filter((part) => part.kind === 'accountLines');
export const sections = [
  ...allParts.filter((part) => part.kind === 'section'),
  serviceSection(allParts.filter((part) => part.kind === 'serviceField')),
];

export const derivations = allParts.filter((part) => part.kind === 'derivedRows');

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

/** Whether the line has data that the previous version of the format lacks. */
export function needsNewestVersion(line: Line): boolean {
  if (!isCoreLine(line)) return partOf(line).needsNewestVersion?.(line) ?? false;
  return line.type === 'account' && hasNewestField(line, accountFields);
}
