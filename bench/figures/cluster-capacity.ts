import { measureCapacity } from '../capacity/measure-capacity.js';
import type { Figure } from '../figure.js';

export const clusterCapacity: Figure = {
  id: 'cluster-capacity',
  title: 'Capacity, written into etcd',
  about: 'growth of the database from 200,000 to 2,000,000 messages of a team, after packing',
  onlyWhenNamed: true,

  measure: (_, { size }) => measureCapacity(size, 'etcd'),
};
