import { serializeWorld } from '../../../src/engine/persistence/world-size';
import { parseWorld } from '../../../src/simulation/saved-world';
import { validateWorld } from '../../../src/simulation/validation/validate-world';
import type { World } from '../../../src/world/world';
import { play } from '../driver';
import { Violation } from './violation';

const COMPARED_SECONDS = 15;

/** The path of the first value that differs. As in JSON, an undefined field is like a missing one. */
function firstDifference(one: unknown, other: unknown): string | undefined {
  if (one === other) return undefined;
  if (!(one instanceof Object && other instanceof Object))
    return `: ${JSON.stringify(one)} became ${JSON.stringify(other)}`.slice(0, 300);

  for (const key of new Set([...Object.keys(one), ...Object.keys(other)])) {
    const path = firstDifference(Reflect.get(one, key), Reflect.get(other, key));
    if (path !== undefined) return `.${key}${path}`;
  }
  return undefined;
}

/** Throws unless the world can be saved and opened, and then goes on as it would have. */
export async function checkReopening(world: World): Promise<void> {
  const reopened = parseWorld(serializeWorld(world));
  validateWorld(reopened);

  const later = async (start: World) => (await play(start, [{ wait: COMPARED_SECONDS }])).world;
  const difference = firstDifference(await later(world), await later(reopened));
  if (difference) throw new Violation('a reopened world goes on alike', `world${difference}`);
}
