import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { builtInCauses } from '../drills/library';
import { TOPIC_IDS } from '../drills/topics';
import { ENTRIES } from './contents';
import { SKILLS } from './skills';

const ids = (list: readonly { id: string }[]) => list.map(({ id }) => id).sort();

test('every chapter and drill topic counts towards one skill, and the skills name only what exists', () => {
  expect(ids(SKILLS.flatMap(({ chapters }) => chapters))).toEqual(ids(ENTRIES));
  expect(SKILLS.flatMap(({ topic }) => topic ?? []).sort()).toEqual(TOPIC_IDS.toSorted());
  expect(ids(labs)).toEqual(expect.arrayContaining(SKILLS.flatMap((skill) => skill.labs)));
  expect(ids(builtInCauses())).toEqual(expect.arrayContaining(SKILLS.flatMap(({ causes }) => causes)));
});
