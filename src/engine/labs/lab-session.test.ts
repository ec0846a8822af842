import { expect, test } from 'vitest';
import type { World } from '../../world/world';
import { realWallClock } from '../clock/wall-clock';
import { fakeLabs, fakeWorld } from '../fake';
import type { Hint, LabCatalogue } from '../ports';
import { LabSession } from './lab-session';

/** A lab whose hint names the next letter of node1's host name; it has nothing to say once that is `abc`. */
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

test('a hint once given follows the world: another thing to do begins with its first rung, and none is left at the end', async () => {
  const desk = new LabSession(
    letters,
    realWallClock(),
    () => {},
    () => {},
  );
  await desk.open('names');
  const shown = () => desk.view?.hints.map((hint) => hint.type?.text ?? `${hint.step} ${hint.text.en}`);
  for (const step of [0, 1, 2]) await desk.hint(named(''), 'g1', step);
  expect(shown()).toEqual(['0 a', '1 a', 'a']);
  await desk.judge(named(''));
  expect(shown()).toEqual(['0 a', '1 a', 'a']);
  await desk.judge(named('a'));
  expect(shown()).toEqual(['0 ab']);
  await desk.hint(named('a'), 'g1', 1);
  expect(shown()).toEqual(['0 ab', '1 ab']);
  await desk.judge(named('abc'));
  expect(shown()).toEqual([]);
});
