// A world of 1.3.0 gets no waiver when it is opened, so one whose text was reworded would be lost without a sign.
import { expect, test } from 'vitest';
import {
  FIRST_VIRTUAL_HOST,
  isWaived,
  LENIENT_AGENTS,
  LENIENT_DRBD_PROBE,
  MILD_DATA_LOSS,
  MILD_MULTIPATH,
} from '../../src/kernel/waivers';
import { textOf } from './stored';
import { Visit } from './visit';

const WAIVERS = [MILD_DATA_LOSS, LENIENT_DRBD_PROBE, MILD_MULTIPATH, FIRST_VIRTUAL_HOST, LENIENT_AGENTS];

test('a lab that was begun in 1.2.0 and continued in 1.3.0 keeps its waivers', async () => {
  const { databases } = JSON.parse(textOf('test/released/1.3.0', 'continued.storage.json.br'));
  const { engine } = await Visit.open(databases[0].stores.worlds);
  const { world } = engine.simulation.runtime;

  expect(WAIVERS.filter((waiver) => isWaived(world, waiver))).toEqual(WAIVERS);
});
