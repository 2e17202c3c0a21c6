import { expect, it } from 'vitest';
import { formatRoute, parseRoute, type Route } from './route.js';

it.each<[string, Route]>([
  ['#/', { page: 'home' }],
  ['#/with/ben.b-1_', { page: 'with', username: 'ben.b-1_' }],
  ['#/conversation/a%2Fb', { page: 'conversation', id: 'a/b' }],
  ['#/with/ben/details', { page: 'with', username: 'ben', part: 'details' }],
  ['#/conversation/g1/settings', { page: 'conversation', id: 'g1', part: 'settings' }],
  ['#/conversation/g1/57', { page: 'conversation', id: 'g1', at: 57 }],
  ['#/conversation/g1/thread/5', { page: 'conversation', id: 'g1', thread: 5 }],
  ['#/conversation/g1/thread/5/57', { page: 'conversation', id: 'g1', thread: 5, at: 57 }],
  ['#/threads', { page: 'threads' }],
  ['#/threads/g1/thread/5', { page: 'threads', id: 'g1', thread: 5 }],
  ['#/saved', { page: 'saved' }],
  ['#/activity/g1/thread/5/7', { page: 'activity', id: 'g1', thread: 5, at: 7 }],
  ['#/search/a%2Fb', { page: 'search', query: 'a/b' }],
  ['#/search/thread/g1/thread/5', { page: 'search', query: 'thread', id: 'g1', thread: 5 }],
  ['#/new', { page: 'new' }],
  ['#/new-channel', { page: 'new', isPublic: true }],
  ['#/compose', { page: 'compose' }],
  ['#/new/ben', { page: 'new', username: 'ben' }],
  ['#/join/gAb_-c.dEf-_', { page: 'join', code: 'gAb_-c.dEf-_' }],
  ['#/groups', { page: 'groups' }],
  ['#/groups/ops', { page: 'groups', handle: 'ops' }],
  ['#/settings', { page: 'settings' }],
  ['#/on-call', { page: 'on-call' }],
  ['#/on-call/alerts', { page: 'on-call', part: 'alerts' }],
  ['#/on-call/schedules/primary', { page: 'on-call', part: 'schedules', name: 'primary' }],
  ['#/cluster', { page: 'cluster' }],
])('reads and writes %s', (hash, route) => {
  expect(parseRoute(hash)).toEqual(route);
  expect(formatRoute(route)).toBe(hash);
});

it.each(['', '#', '#/with/', '#/join/', '#/with/%E0', '#/elsewhere', '#settings'])(
  'takes %j as home',
  (hash) => {
    expect(parseRoute(hash)).toEqual({ page: 'home' });
  },
);
