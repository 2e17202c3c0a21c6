import { measureCapacity } from '../capacity/measure-capacity.js';
import type { Figure } from '../figure.js';

export const capacity: Figure = {
  id: 'capacity',
  title: 'Capacity with threads and reactions',
  about: 'growth of the database from 200,000 to 2,000,000 messages of a team, after packing',
  onlyWhenNamed: true,

  measure: (_, { size }) => measureCapacity(size, 'lmdb'),
};
