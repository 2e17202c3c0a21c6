import type { StoredLayer } from '../../../chat/tables/schedule-tables.js';
import { hasLayerOptions, type Layer } from '../../../model/content/on-call.js';

export function toStoredLayer(layer: Layer, entryOf: (name: string) => string = (name) => name): StoredLayer {
  const { people, start, turnHours, restrictions, from = '', end = '' } = layer;
  const plain = [people.map(entryOf), start, turnHours, restrictions] as const;
  const options = [from, end, layer.alongside ?? false, layer.skipsUncovered ?? false] as const;
  return hasLayerOptions(layer) ? [...plain, options] : plain;
}

export function fromStoredLayer(
  [entries, start, turnHours, restrictions, options]: StoredLayer,
  nameOf: (entry: string) => string,
): Layer {
  const [from, end, alongside, skipsUncovered] = options ?? [];
  return {
    people: entries.map(nameOf),
    start,
    turnHours,
    restrictions,
    ...(from ? { from } : {}),
    ...(end ? { end } : {}),
    ...(alongside && { alongside }),
    ...(skipsUncovered && { skipsUncovered }),
  };
}
