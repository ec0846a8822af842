import { expect, test } from 'vitest';
import { randomId } from '../../src/classroom/live/joining';
import { fromBackup, fromClassFile, MIDTERM, STUDENT_H } from './midterm-class';

/** As the class page printed them. */
const INVITATIONS = {
  unused: 'WL6C-M2BK-TYMC-SWHE',
  beforeRenaming: 'MYP8-ZES4-5F2V-PQJQ',
  afterRenaming: 'G84K-QXWL-GXAR-SJJL',
  beforeRemoval: 'E6VH-JBCD-H8GC-H5EW',
  afterRemoval: 'MV8K-REYH-LPR9-LK2V',
};
const STUDENT_B = 'class-S3P8DP7GK2F7';
const STUDENT_C = 'class-H62JBZ5N5VVB';

test.each([
  ['was used', STUDENT_H.code, STUDENT_H.id],
  ['was not used', INVITATIONS.unused, STUDENT_B],
  ['has a former name', INVITATIONS.beforeRenaming, STUDENT_C],
  ['has a corrected name', INVITATIONS.afterRenaming, STUDENT_C],
])('an invitation of 1.3.0 that %s signs in the same member', async (_case, code, id) => {
  const { client } = await fromClassFile();

  expect(await client(code).member()).toMatchObject({ id });
});

test('an invitation that 1.3.0 revoked stays refused, and the one that replaced it works', async () => {
  const { client } = await fromClassFile();

  await expect(client(INVITATIONS.beforeRemoval).member()).rejects.toThrow('credential');
  expect(await client(INVITATIONS.afterRemoval).member()).toMatchObject({ name: 'Student G' });
});

test('a class file of 1.3.0 knows who has used no invitation, and lets them sit only with approval', async () => {
  const { client, store } = await fromClassFile();
  const { exams } = await client(store.secret).examsOverview();
  const uninvited = store.members().filter(({ id }) => exams[0]?.uninvited.includes(id));
  expect(uninvited.map(({ name }) => name).sort()).toEqual(['Student 56', 'Student B', 'Student E']);

  const opening = client(uninvited[0]!.code).openSitting({ lab: MIDTERM, number: 1, branch: randomId() });
  await expect(opening).rejects.toThrow('needs-approval');
});

test.each([
  ['class file', fromClassFile],
  ['backup', fromBackup],
])('a %s of 1.3.0 keeps joining closed', async (_form, open) => {
  const { client, store } = await open();

  await expect(client(store.invitation).join('Student N', { isUnlisted: true })).rejects.toThrow('joining-closed');
});
