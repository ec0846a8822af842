import { expect, test } from 'vitest';
import type { World } from '../../world/world';
import { realWallClock } from '../clock/wall-clock';
import type { Hint, LabCatalogue } from '../ports';
import { fakeLabs, fakeWorld } from '../testing';
import { LabSession } from './lab-session';

/** A lab whose hint names the next letter of node1's host name, until the name is `abc`. */
const letters: LabCatalogue = {
  labs: fakeLabs.labs,
  load: async (id) => ({
    ...(await fakeLabs.load(id)),
    hint: async (world, goal, step): Promise<Hint | null> => {
      const length = world.machines.node1?.hostname.length ?? 0;
      const text = ['a', 'ab', 'abc'][length];
      if (text === undefined) return null;
      const type = step === 2 ? { machine: 'node1', text } : null;
      return { goal: goal ?? 'g1', step, steps: 3, text: { ko: text, en: text }, type };
    },
  }),
};

function named(hostname: string): World {
  const world = structuredClone(fakeWorld());
  if (world.machines.node1) world.machines.node1.hostname = hostname;
  return world;
}

test('a requested hint restarts when the next command changes, and disappears when the goal is met', async () => {
  const session = new LabSession(
    letters,
    realWallClock(),
    () => {},
    () => {},
  );
  await session.open('names');
  const shown = () => session.view?.hints.map((hint) => hint.type?.text ?? `${hint.step} ${hint.text.en}`);
  for (const step of [0, 1, 2]) await session.hint(named(''), 'g1', step);
  expect(shown()).toEqual(['0 a', '1 a', 'a']);
  await session.grade(named(''));
  expect(shown()).toEqual(['0 a', '1 a', 'a']);
  await session.grade(named('a'));
  expect(shown()).toEqual(['0 ab']);
  await session.hint(named('a'), 'g1', 1);
  expect(shown()).toEqual(['0 ab', '1 ab']);
  await session.grade(named('abc'));
  expect(shown()).toEqual([]);
});

test('the goals are graded again when one was latched, although nothing else has changed', async () => {
  let now = 1;
  const session = new LabSession(
    fakeLabs,
    { ...realWallClock(), now: () => now },
    () => {},
    () => {},
  );
  await session.open('names');
  const before: World = { ...fakeWorld(), lab: { id: 'names', reached: {} } };
  const latched: World = { ...before, lab: { id: 'names', reached: { g1: 0 } } };

  for (const world of [before, latched]) {
    const gradedLater = () => {
      now += 1_000;
      session.watch(world);
      return session.graded?.world;
    };
    await expect.poll(gradedLater, { timeout: 30_000 }).toBe(world);
  }
});

test('the verdicts are marked as being rechecked after a typed change, but not after the cluster’s own', async () => {
  const session = new LabSession(
    fakeLabs,
    { ...realWallClock(), now: () => 1 },
    () => {},
    () => {},
  );
  await session.open('names');
  await session.grade(named(''));

  const [before, after] = [named('a'), named('ab')];
  session.watch(before);
  expect(session.view?.isRechecking).toBeUndefined();

  session.noteChange({ machine: 'node1', line: 'hostname ab', before, after });
  session.watch(after);
  expect(session.view?.isRechecking).toBe(true);

  const grading = session.grade(after);
  expect(session.view?.isRechecking).toBe(true);
  await grading;
  expect(session.view?.isRechecking).toBeUndefined();
});
