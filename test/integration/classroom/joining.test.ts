import { expect, onTestFinished, test } from 'vitest';
import { ROSTER } from '../../../src/classroom/gradebook/entries';
import { gradebookOf } from '../../../src/classroom/gradebook/gradebook';
import { listedNames, studentsOf } from '../../../src/classroom/gradebook/students';
import { type Application, randomId } from '../../../src/classroom/live/joining';
import { LIMITS } from '../../../src/classroom/live/protocol';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { UnreliableClass } from './unreliable-class';

function classWith(...roster: [name: string, id: string][]) {
  const network = new UnreliableClass();
  onTestFinished(() => network.close());
  network.store.saveEntry(ROSTER, JSON.stringify(roster.map(([name, id]) => ({ name, id, email: '' }))));
  return {
    network,
    /** Each call is from another browser, unless it names a ticket. */
    join: (name: string, details?: Partial<Application>) =>
      network.client(network.store.invitation).join(name, { ticket: randomId(), ...details }),
    lastRequest: async () => (await network.instructor.view()).requests.at(-1)!,
  };
}

test('namesakes on the roster are asked for their ID, and each gets their own line', async () => {
  const { network, join } = classWith(['김민수', '31'], ['김민수', '32'], ['Doe, Jane', '33']);
  await expect(join('김민수')).rejects.toThrow('needs-id');
  await expect(join('김민수', { studentId: '33' })).rejects.toThrow('unlisted');
  await expect(join('Jane Do')).rejects.toThrow('unlisted');
  await join('김민수', { studentId: '32' });
  await join('김 민수', { studentId: '31' });
  await join('jane doe');
  await join('Guest', { isUnlisted: true });

  const entries = new Map(network.store.entriesAfter(0).map(({ key, value }) => [key, value]));
  expect(gradebookOf([], entries, null, []).rows.map(({ student }) => student.map(({ name }) => name))).toEqual([
    ['김민수', '김 민수 (31)'],
    ['김민수', '김민수 (32)'],
    ['Doe, Jane', 'jane doe'],
    ['Guest'],
  ]);
});

test('neither a name nor an ID opens a record, and an approval is for one browser only', async () => {
  const { network, join, lastRequest } = classWith(['Jane Doe', '33']);
  const jane = await join('Jane Doe');
  for (const name of ['Doe, Jane', '33']) await expect(join(name)).rejects.toThrow('waiting');
  await expect(join('Jane Doe', { studentId: '33', isNamesake: true })).rejects.toThrow('waiting');

  const stranger = { ticket: randomId() };
  await expect(join('Jane Doe', stranger)).rejects.toThrow('waiting');
  await network.instructor.decide((await lastRequest()).id, 'declined');
  await expect(join('Jane Doe', stranger)).rejects.toThrow('declined');

  const own = { ticket: randomId() };
  await expect(join('Jane Doe', own)).rejects.toThrow('waiting');
  await network.instructor.decide((await lastRequest()).id, { student: jane.id });
  network.restart();
  expect(await join('Jane Doe', own)).toEqual(jane);
  await expect(join('Jane Doe', stranger)).rejects.toThrow('waiting');
});

test('without a roster, a second student of a name gives an ID, and both can return', async () => {
  const { join, lastRequest } = classWith();
  const first = await join('Kim');
  await expect(join('Kim', { isNamesake: true })).rejects.toThrow('needs-id');
  const second = await join('Kim', { isNamesake: true, studentId: '2' });

  await expect(join('Kim')).rejects.toThrow('needs-id');
  for (const [studentId, { id }] of [
    ['1', first],
    ['2', second],
  ] as const) {
    await expect(join('Kim', { studentId })).rejects.toThrow('waiting');
    expect((await lastRequest()).candidates).toEqual([id]);
  }
});

test('students who wait for approval don’t use up the invitation’s allowance', RELEASE_ONLY, async () => {
  const { join } = classWith();
  await join('Kim');
  const ticket = randomId();
  for (let asked = 0; asked < LIMITS.requestsPerMinute; asked++)
    await expect(join('Kim', { ticket })).rejects.toThrow('waiting');
  expect(await join('Lee')).toMatchObject({ name: 'Lee' });
});

test('a namesake who joined before the roster gets their line when their return is approved', async () => {
  const { network, join, lastRequest } = classWith();
  const first = await join('김민수');
  network.store.saveEntry(ROSTER, JSON.stringify(['31', '32'].map((id) => ({ name: '김민수', id, email: '' }))));
  await expect(join('김민수', { studentId: '32' })).rejects.toThrow('waiting');
  await network.instructor.decide((await lastRequest()).id, { student: first.id });

  const entries = new Map(network.store.entriesAfter(0).map(({ key, value }) => [key, value]));
  const { rows } = gradebookOf([], entries, null, []);
  expect(rows.map(({ student }) => student.map(({ listed, sender }) => listed?.id ?? sender))).toEqual([
    ['31'],
    ['32', first.id],
  ]);
});

test('a request without a ticket passes neither the roster nor the approval', async () => {
  const { network, join } = classWith(['Mina Kim', '1']);
  await expect(join('Stranger', { ticket: undefined })).rejects.toThrow('unlisted');
  await join('Mina Kim', { ticket: undefined });
  await expect(join('Mina Kim', { ticket: undefined })).rejects.toThrow('declined');
  expect(network.store.members().map(({ name }) => name)).toEqual(['Mina Kim']);
});

test('a student who joins by ID is shown under the roster’s name, and a namesake keeps their ID', async () => {
  const { network, join } = classWith(['Student B', '2026002'], ['Kim', '3'], ['Kim', '4']);
  const { id } = await join('2026002');
  const namesake = await join('Kim', { studentId: '3' });
  const entries = new Map(network.store.entriesAfter(0).map(({ key, value }) => [key, value]));
  expect(Object.fromEntries(listedNames(studentsOf([], entries)))).toEqual({
    [id]: 'Student B',
    [namesake.id]: 'Kim (3)',
  });
});
