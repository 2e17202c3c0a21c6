// Writes the source of an encoder or decoder for one message type. Only descriptors go into it, never data.
import { compileFunction } from 'node:vm';
import { ScalarType, type DescField, type DescMessage } from '@bufbuild/protobuf';
import { WireType } from '@bufbuild/protobuf/wire';
import { FeatureSet_FieldPresence } from '@bufbuild/protobuf/wkt';
import type { WireReader } from './wire-reader.js';
import type { WireWriter } from './wire-writer.js';

export type Encoder = (writer: WireWriter, message: object) => void;
export type Decoder = (reader: WireReader, end: number, depth: number) => object;
type Compiled<T> = (type: DescMessage) => T;

type Scalar = {
  readonly method: keyof WireReader & keyof WireWriter;
  readonly wireType: WireType;
  /** Expressions: the default, and whether `v` differs from it. */
  readonly zero: string;
  readonly isSet: string;
};

const { Varint, LengthDelimited, Bit64 } = WireType;
const scalars: Partial<Record<ScalarType, Scalar>> = {
  [ScalarType.BOOL]: { method: 'bool', wireType: Varint, zero: 'false', isSet: 'v !== false' },
  [ScalarType.INT32]: { method: 'int32', wireType: Varint, zero: '0', isSet: 'v !== 0' },
  [ScalarType.UINT32]: { method: 'uint32', wireType: Varint, zero: '0', isSet: 'v !== 0' },
  [ScalarType.INT64]: { method: 'int64', wireType: Varint, zero: '0n', isSet: 'v !== 0n' },
  [ScalarType.UINT64]: { method: 'uint64', wireType: Varint, zero: '0n', isSet: 'v !== 0n' },
  [ScalarType.DOUBLE]: { method: 'double', wireType: Bit64, zero: '0', isSet: '!Object.is(v, 0)' },
  [ScalarType.STRING]: { method: 'string', wireType: LengthDelimited, zero: '""', isSet: 'v !== ""' },
  [ScalarType.BYTES]: { method: 'bytes', wireType: LengthDelimited, zero: 'noBytes', isSet: 'v.length > 0' },
};

const giveUp = 'throw new RangeError("left to the library");';
const maxDepth = 32;
/** Of an entry of a map of strings. */
const [keyTag, valueTag] = [8 + LengthDelimited, 16 + LengthDelimited];

export const encoderOf: Compiled<Encoder> = compiler((type) => {
  const fields = type.fields.toSorted((a, b) => a.number - b.number);
  return `(w, m) => { let v; if (m.$unknown) ${giveUp}\n${fields.map(encodeField).join('\n')} }`;
});

export const decoderOf: Compiled<Decoder> = compiler((type) => {
  const defaults = type.members.flatMap((member) => {
    const zero = member.kind === 'oneof' ? '{ case: undefined }' : zeroOf(member);
    return zero === undefined ? [] : [`${member.localName}: ${zero}`];
  });
  return `(r, end, depth) => {
    if (depth > ${maxDepth}) ${giveUp}
    const m = { $typeName: "${type.typeName}", ${defaults.join(', ')} };
    while (r.at < end) switch (r.uint32()) { ${type.fields.map(decodeField).join('\n')} default: ${giveUp} }
    if (r.at > end) ${giveUp}
    return m;
  }`;
});

/** In the source, `nested5` is the function for the message in field 5. It is compiled at its first use. */
function compiler<T>(sourceOf: (type: DescMessage) => string): Compiled<T> {
  const compiled = new Map<DescMessage, T>();
  const compile = (type: DescMessage): T => {
    const nested = type.fields.flatMap(({ message, number }, i) =>
      message
        ? [`let nested${number} = (...all) => (nested${number} = get(fields[${i}].message))(...all);`]
        : [],
    );
    const own = type.fields.every(isSupported) ? sourceOf(type) : `() => { ${giveUp} }`;
    const source = `${nested.join('\n')}\nreturn ${own};`;
    const make = compileFunction(source, ['get', 'fields', 'noBytes'], { filename: type.typeName });
    const made = (make as (...parameters: unknown[]) => T)(get, type.fields, new Uint8Array());
    compiled.set(type, made);
    return made;
  };
  const get = (type: DescMessage): T => compiled.get(type) ?? compile(type);
  return get;
}

/** The library gives wrappers and structs another shape than other messages. */
function isSupported(field: DescField): boolean {
  if (field.parent.file.proto.syntax !== 'proto3') return false;
  if (field.fieldKind === 'map')
    return field.mapKey === ScalarType.STRING && field.scalar === ScalarType.STRING;
  if (field.message) return !/^google\.protobuf\.(\w*Value|Struct)$/.test(field.message.typeName);
  return scalarOf(field) !== undefined && !('longAsString' in field && field.longAsString);
}

/** Undefined for a message. */
function scalarOf(field: DescField): Scalar | undefined {
  return field.message ? undefined : scalars[field.scalar ?? ScalarType.INT32];
}

function isImplicit(field: DescField): boolean {
  return field.presence === FeatureSet_FieldPresence.IMPLICIT;
}

function zeroOf(field: DescField): string | undefined {
  if (field.fieldKind === 'list') return '[]';
  if (field.fieldKind === 'map') return '{}';
  return isImplicit(field) ? scalarOf(field)?.zero : undefined;
}

function tagOf(field: DescField): number {
  const isPacked = field.fieldKind === 'list' && field.packed;
  return field.number * 8 + (isPacked ? LengthDelimited : (scalarOf(field)?.wireType ?? LengthDelimited));
}

function encodeField(field: DescField): string {
  const { localName: name, oneof, number } = field;
  const scalar = scalarOf(field);
  const prefixed = (code: string) => `{ const start = w.begin(); ${code} w.end(start); }`;
  const tag = `w.varint(${tagOf(field)});`;
  const value = scalar ? `w.${scalar.method}(v);` : prefixed(`nested${number}(w, v);`);
  if (oneof)
    return `if (m.${oneof.localName}?.case === "${name}") { v = m.${oneof.localName}.value; ${tag} ${value} }`;
  if (field.fieldKind === 'map') {
    const entry = `w.varint(${keyTag}); w.string(v); w.varint(${valueTag}); w.string(m.${name}[v]);`;
    return `for (v of Object.keys(m.${name} ?? {})) { ${tag} ${prefixed(entry)} }`;
  }
  if (field.fieldKind === 'list') {
    const each = `for (v of m.${name})`;
    const all = field.packed ? `${tag} ${prefixed(`${each} ${value}`)}` : `${each} { ${tag} ${value} }`;
    return `if (m.${name}?.length) { ${all} }`;
  }
  const differs = scalar && isImplicit(field) ? `&& ${scalar.isSet}` : '';
  return `if ((v = m.${name}) != null ${differs}) { ${tag} ${value} }`;
}

function decodeField(field: DescField): string {
  const { localName: name, oneof, number } = field;
  const scalar = scalarOf(field);
  const value = scalar ? `r.${scalar.method}()` : `nested${number}(r, r.end(), depth + 1)`;
  const branch = (code: string) => `case ${tagOf(field)}: { ${code} break; }`;
  if (field.fieldKind === 'map')
    return branch(`const to = r.end(); if (r.uint32() !== ${keyTag}) ${giveUp} const key = r.string();
      if (key === "__proto__" || r.uint32() !== ${valueTag}) ${giveUp} m.${name}[key] = r.string();
      if (r.at !== to) ${giveUp}`);
  if (field.fieldKind === 'list') {
    const push = `m.${name}.push(${value});`;
    return branch(
      field.packed ? `const to = r.end(); while (r.at < to) ${push} if (r.at > to) ${giveUp}` : push,
    );
  }
  // A message that occurs twice would have to be merged.
  if (oneof) {
    const target = `m.${oneof.localName}`;
    return branch(`if (${target}.case) ${giveUp} ${target} = { case: "${name}", value: ${value} };`);
  }
  return branch(`${scalar ? '' : `if (m.${name}) ${giveUp}`} m.${name} = ${value};`);
}
