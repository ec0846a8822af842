import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isSimulated, ROOMS } from './layers';

/** What is wrong with the rooms as a whole, a line each. The root is the package's. */
export function houseProblems(root: string): string[] {
  return [
    ...readdirSync(join(root, 'src'))
      .filter((name) => !ROOMS.includes(name))
      .map((name) => `src/${name} is no room of tools/tidy/rooms.ts`),
    ...ROOMS.flatMap((room) => doorProblems(root, room)),
    ...planProblems(root),
    ...banProblems(root),
  ];
}

/** At each room's door a few lines say what it holds and where to begin. */
function doorProblems(root: string, room: string): string[] {
  const door = `src/${room}/README.md`;
  if (!existsSync(join(root, door))) return [`${door} must say what the room holds and where to begin`];
  const links = [...readFileSync(join(root, door), 'utf8').matchAll(/\]\(([^)]+)\)/g)].map(
    ([, link]) => link as string,
  );
  return links
    .filter((link) => !existsSync(join(root, 'src', room, link)))
    .map((link) => `${door} leads to ${link}, which isn't there`);
}

function planProblems(root: string): string[] {
  const plan = readFileSync(join(root, 'docs/ARCHITECTURE.md'), 'utf8');
  const rows = [...plan.matchAll(/^\| `(\w+)\/` \|/gm)].map(([, room]) => room);
  return rows.join() === ROOMS.join() ? [] : [`docs/ARCHITECTURE.md must list the rooms as ${ROOMS.join(', ')}`];
}

/** The linter denies timers and other globals where only the kernel knows the time. */
function banProblems(root: string): string[] {
  const { overrides } = JSON.parse(readFileSync(join(root, 'biome.json'), 'utf8')) as {
    overrides: { includes: string[]; linter: { rules: { style?: { noRestrictedGlobals?: unknown } } } }[];
  };
  const denying = overrides.find(({ linter }) => linter.rules.style?.noRestrictedGlobals);
  const wanted = ['src/**', ...ROOMS.filter((room) => !isSimulated(room)).map((room) => `!src/${room}/**`)];
  return denying?.includes.join() === wanted.join() ? [] : [`biome.json must deny globals in ${wanted.join(', ')}`];
}
