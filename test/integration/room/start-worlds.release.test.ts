import { expect, test } from 'vitest';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { allWorldNames, startWorld } from '../../../src/lab/worlds/worlds';
import { chipsOn } from '../../../src/pages/student/topology/chips';
import { familyLoader } from '../../../src/simulation/families';
import { COLUMN, roomOf, undrawnCables } from './drawn';

const SIZES = [COLUMN, { width: 403, height: 340 }, { width: 1366, height: 580 }];

test.each(await allWorldNames())('everything in %s is drawn in the details', async (name) => {
  const world = await startWorld(name, 1);
  await familyLoader.missing(world);
  const view = sceneViewOf(world);
  const running = Object.values(view.resources).flatMap(({ id, places }) =>
    places.map(({ machine }) => `${id} ${machine}`),
  );

  for (const size of SIZES) {
    const room = roomOf(view, size);
    expect(undrawnCables(view, room)).toEqual([]);
    expect(room.clients.filter(({ probe }) => probe)).toHaveLength(Math.min(2, view.clients.length));

    const chips = room.units
      .flatMap(({ key }) => chipsOn(view, key, null).chips)
      .flatMap((chip) => [chip, ...chip.members]);
    expect(chips.map(({ resource, machine }) => `${resource.id} ${machine}`)).toEqual(expect.arrayContaining(running));
  }
  expect(roomOf(view).fits).toBe(true);
});
