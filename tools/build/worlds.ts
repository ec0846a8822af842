import { createHash } from 'node:crypto';
import type { Plugin, Rolldown } from 'vite';
import { load } from '../bundle.mjs';
import { cards } from './labs.ts';

const ID = 'virtual:start-worlds';

type Prebuilt = readonly (readonly [name: string, json: string])[];

/**
 * `virtual:start-worlds` gives addresses of JSON that was made at build time: the folded world of a first visit by its name, as
 * `lab/<id>` those of labs that begin in a world of their own, and as `card/<id>` what the list of labs says of one. Worlds are values and
 * their making is deterministic, so a prebuilt one is the same as one made in the browser. While developing there are
 * none, and the browser makes them. `inside`: the addresses hold the worlds themselves.
 */
export function startWorlds({ folder = 'labs', inside = false } = {}): Plugin {
  let building = false;
  return {
    name: 'quorate-start-worlds',
    configResolved: (config) => {
      building = config.command === 'build';
    },
    resolveId: (id) => (id === ID ? `\0${ID}` : undefined),
    async load(id) {
      if (id !== `\0${ID}`) return undefined;
      if (!building) return asData([]);
      const { prebuiltWorlds } = await load<typeof import('./make-worlds')>('tools/prebuilt-worlds.ts');
      const worlds = await prebuiltWorlds(folder);
      const listed = cards(folder).map((card) => [`card/${card.id}`, JSON.stringify(card)] as const);
      return inside ? asData(worlds) : asFiles(this, [...worlds, ...listed]);
    },
  };
}

/** For a page without other files. */
function asData(all: Prebuilt): string {
  const entries = all.map(([name, json]) => [
    name,
    `data:application/json;base64,${Buffer.from(json).toString('base64')}`,
  ]);
  return `const all = new Map(${JSON.stringify(entries)});\nexport const prebuilt = (name) => all.get(name);`;
}

/** All have one stamp, so an address follows from a name, and no table of them is loaded. They lie beside the worker. */
function asFiles(context: Rolldown.PluginContext, all: Prebuilt): string {
  const stamp = createHash('sha1').update(all.join()).digest('hex').slice(0, 8);
  for (const [name, source] of all)
    context.emitFile({ type: 'asset', fileName: `assets/world-${name.replace('/', '-')}-${stamp}.json`, source });
  return `export const prebuilt = (name) =>
  ${/^(bare|(lab|card)\/[a-z0-9-]+)$/}.test(name) ? 'world-' + name.replace('/', '-') + '-${stamp}.json' : undefined;`;
}
