import type { Command } from '../../analysis/diagnosis/cause';
import { resourceIn } from '../../lab/effects/fact';
import type { World } from '../../world/world';
import { lookFor } from '../chain/statements';
import { reversed } from '../repair/fact-updates';
import { type Difference, resourcesOf } from './difference';

const SECTIONS: readonly (readonly [key: RegExp, command: string])[] = [
  [
    /^(constraint|after|order|with|follows|apart|colocation|prefers|avoids|banned|score|rule|ticket) /,
    'pcs constraint --full',
  ],
  [/^property /, 'pcs property'],
  [/^default op /, 'pcs resource op defaults'],
  [/^default /, 'pcs resource defaults'],
  [/^alert /, 'pcs alert'],
  [/^members /, 'pcs resource status'],
];

function sectionOf({ subject, key }: Difference, world: World): string | undefined {
  const section = SECTIONS.find(([pattern]) => pattern.test(key))?.[1];
  const resource = resourcesOf(world).find(({ id }) => id === resourceIn(subject));
  if (section || !resource) return section;

  // A meta attribute may be the group's or the clone's.
  const id = key.startsWith('meta ') ? (resource.parents[0] ?? resource.id) : resource.id;
  return `pcs ${resource.class === 'stonith' ? 'stonith' : 'resource'} config ${id}`;
}

/** The command that shows a difference. All of `pcs config` would fill several screens. */
export function lookAtDifference(difference: Difference, world: World): Command | undefined {
  const look = lookFor(world, reversed(difference));
  return look?.text === 'pcs config' ? { ...look, text: sectionOf(difference, world) ?? look.text } : look;
}
