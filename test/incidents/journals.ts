// `node tools/run.mjs test/incidents/journals.ts FOLDER…` damages real journals, which are named SCENE.NODE.txt.
// They come with no history, so an excerpt's account is held against that of the undamaged journals.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Story } from '../../src/incidents/incident';
import { damaged } from './damage';
import { openLogs } from './excerpts';

const TOLERANCE_MS = 3_000;
const ROUNDS = 3;

/** The failures and the completed fencing. */
const claimsOf = ({ events }: Story) =>
  events.flatMap((event) => {
    if (event.kind === 'failure') return { what: `${event.operation} of ${event.resource} failed`, time: event.time };
    return event.kind === 'fencing' && event.doneAt ? { what: `${event.node} was fenced`, time: event.doneAt } : [];
  });

function unsupported(excerpt: Story, whole: Story): string[] {
  const known = claimsOf(whole);
  const events = claimsOf(excerpt).filter(
    ({ what, time }) => !known.some((each) => each.what === what && Math.abs(each.time - time) <= TOLERANCE_MS),
  );
  const outages = excerpt.outages.filter(
    ({ resource, from, to, minMs }) =>
      minMs > TOLERANCE_MS &&
      !whole.outages.some(
        (each) =>
          each.resource === resource &&
          each.from.earliest <= from.latest + TOLERANCE_MS &&
          each.to.latest >= to.earliest - TOLERANCE_MS,
      ),
  );
  return [
    ...events.map(({ what }) => what),
    ...outages.map(({ resource, minMs }) => `${resource} was down for ${minMs} ms`),
  ];
}

const paths = process.argv.slice(2).flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
let [tried, wrong] = [0, 0];
for (const [seed, [scene, own]] of [...Map.groupBy(paths, (path) => path.replace(/\.\w+\.txt$/, ''))].entries()) {
  const files = own.map((path) => ({
    path: `report/${path.split('.').at(-2)}/journal.log`,
    content: readFileSync(path, 'latin1'),
    isLog: true,
  }));
  const to = statSync(own[0] ?? '').mtimeMs;
  const whole = await openLogs(files, to);
  for (let round = 0; whole && round < ROUNDS; round++) {
    const { how, files: excerpts } = damaged({ seed, files, to }, round);
    const excerpt = await openLogs(excerpts, to);
    if (!excerpt) continue;
    const claims = unsupported(excerpt.story, whole.story);
    tried++;
    if (claims.length === 0) continue;
    wrong++;
    console.log(`${scene} (${how}): ${claims.join('; ')}`);
  }
}
console.log(`${wrong} of ${tried} excerpts claim what the whole journals do not`);
if (wrong > 0 || tried === 0) process.exitCode = 1;
