import { expect, onTestFinished, test } from 'vitest';
import { assignmentKey, ROSTER } from '../../../src/classroom/gradebook/entries';
import { listedIn, type RosterEntry, senderKey } from '../../../src/classroom/gradebook/students';
import { defined } from './defined';
import { UnreliableClass } from './unreliable-class';

const KIM = { name: 'Kim Minsu', id: '1', email: '' };

function openClass() {
  const network = new UnreliableClass();
  onTestFinished(() => network.close());

  async function codesFor(...roster: RosterEntry[]): Promise<string[]> {
    await network.instructor.saveEntry(ROSTER, JSON.stringify(roster));
    return (await network.instructor.invitations()).map(({ code }) => code);
  }

  return { network, codesFor };
}

test.each([
  ['an ID', KIM, { ...KIM, id: '2' }],
  ['an email address', { ...KIM, id: '', email: 'a@example.com' }, { ...KIM, id: '', email: 'b@example.com' }],
])('the slip of a line with %s outlasts a late namesake', async (_what, line, namesake) => {
  const { codesFor } = openClass();
  const [printed] = await codesFor(line);

  expect((await codesFor(namesake, line))[1]).toBe(printed);
});

test('similar names keep their slips when the roster is sorted again', async () => {
  const { codesFor } = openClass();
  const other = { name: 'Kim Min-su', id: '2', email: '' };
  const printed = await codesFor(KIM, other);

  expect(await codesFor(other, KIM)).toEqual(printed.toReversed());
});

test.each([KIM, { ...KIM, id: '' }])('a repeated line has two slips: %o', async (line) => {
  expect(new Set(await openClass().codesFor(line, line)).size).toBe(2);
});

test('an invitation signs out everybody who has joined under its name, and removes none of them', async () => {
  const { network, codesFor } = openClass();
  const typed = ['Kim Minsu', 'Minsu Kim', '1'].map((name) => network.store.join(name));
  const classmate = network.store.join('Lee');
  const [code] = await codesFor(KIM);
  await network.client(defined(code)).member();

  for (const member of typed) await expect(network.client(member.code).member()).rejects.toThrow('credential');
  expect((await network.client(classmate.code).member()).id).toBe(classmate.id);
  expect(network.store.members()).toHaveLength(4);
});

test.each([0, 1])('of two members, an invitation leads to the one whom the instructor has assigned: %i', async (at) => {
  const { network, codesFor } = openClass();
  const own = defined(['Kim Minsu', 'Minsu Kim'].map((name) => network.store.join(name))[at]);
  const [code] = await codesFor(KIM);
  const [line] = listedIn(new Map([[ROSTER, JSON.stringify([KIM])]]));
  await network.instructor.saveEntry(assignmentKey(senderKey(own.name, own.id)), defined(line).key);

  expect((await network.client(defined(code)).member()).id).toBe(own.id);
});
