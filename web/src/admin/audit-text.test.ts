import { expect, it } from 'vitest';
import type { AuditEntry } from '../../../src/client/types.js';
import { t } from '../i18n/translate.js';
import { auditText } from './audit-text.js';

const entry: AuditEntry = {
  number: 1,
  time: 0,
  by: 'account',
  actor: 'ann',
  address: '',
  action: 'account.role',
  subject: 'AFTER',
  before: 'member',
  after: 'owner',
  count: 1,
};
const byAnn = (action: string) => `ann ${action}`;

it('says who did what, and takes nothing that people have typed for a part of the sentence', () => {
  expect(auditText(entry)).toBe(
    byAnn(
      t('log.sentences.account.role', {
        isSelf: false,
        subject: 'AFTER',
        before: t('log.value', { value: 'member' }),
        after: t('log.value', { value: 'owner' }),
      }),
    ),
  );
  expect(auditText({ ...entry, by: 'operator', actor: '', action: 'account.disable', subject: 'ben' })).toBe(
    `${t('log.onServer', { who: t('log.somebody') })} ${t('log.sentences.account.disable', { subject: 'ben' })}`,
  );
  expect(auditText({ ...entry, action: 'sign-in.refused', count: 3 })).toBe(
    t('log.repeated', {
      sentence: byAnn(t('log.sentences.sign-in.refused')),
      often: t('values.times', { count: 3 }),
      isInvitation: false,
    }),
  );
  expect(auditText({ ...entry, action: 'toString' })).toBe('ann toString AFTER member owner');
});

it('says numbers in words, and whose messages it was about', () => {
  const about = { ...entry, before: '0', after: '90', subject: '#ops' };
  expect(auditText({ ...about, action: 'group.retention' })).toBe(
    byAnn(
      t('log.sentences.group.retention', {
        subject: '#ops',
        before: t('values.noLimit'),
        after: t('times.days', { count: 90 }),
      }),
    ),
  );
  expect(auditText({ ...about, action: 'invitation.create', count: 3 })).toBe(
    t('log.repeated', {
      sentence: byAnn(t('log.sentences.invitation.create')),
      often: t('values.forPeople', { count: 3 }),
      isInvitation: true,
    }),
  );
  expect(auditText({ ...about, action: 'settings.change', subject: 'invitationUses' })).toBe(
    byAnn(
      t('log.sentences.settings.change', {
        subject: t('log.setting', { setting: 'invitationUses' }),
        before: t('values.anyNumber'),
        after: '90',
      }),
    ),
  );
  const messages = { ...about, action: 'message.delete', subject: 'ben' };
  expect(auditText({ ...messages, before: 'gBzf0PEQqqxOgtVEaxuF3HA 2,5', after: 'Night shift' })).toBe(
    byAnn(
      t('log.sentences.message.delete', { subject: 'ben', count: 2, inGroup: true, group: 'Night shift' }),
    ),
  );
  expect(auditText({ ...messages, before: 'Bzf0PEQqqxOgtVEaxuF3HA 2', after: '' })).toBe(
    byAnn(t('log.sentences.message.delete', { subject: 'ben', count: 1, inGroup: false, group: '' })),
  );
});
