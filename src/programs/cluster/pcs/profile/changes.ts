import { entryOf } from '../../../../kernel/records';
import { isRouter, type Route, type Router } from '../router';

/** What takes a subcommand's place: another one, nothing, or one made from the original. */
export type Change = Route | null | ((original: Route) => Route);

/** Changes by the subcommand's words, such as `resource group add`. A parent's change is applied before its children's. */
export type CommandChanges = Readonly<Record<string, Change>>;

/** The router at `path` with a release's changes. */
export function applyChanges(router: Router, path: string, changes: CommandChanges): Router {
  const below = Object.keys(changes).filter((key) => key.startsWith(`${path} `));
  if (below.length === 0) return router;
  const commands = new Map(Object.entries(router.commands));
  for (const word of new Set(below.map((key) => key.slice(path.length + 1).replace(/ .*/, '')))) {
    const name = `${path} ${word}`;
    const route = changed(commands.get(word), entryOf(changes, name), name);
    if (route === null) commands.delete(word);
    else commands.set(word, isRouter(route) ? applyChanges(route, name, changes) : route);
  }
  return { ...router, commands: Object.fromEntries(commands) };
}

function changed(original: Route | undefined, change: Change | undefined, name: string): Route | null {
  if (change !== undefined && typeof change !== 'function') return change;
  if (original === undefined) throw new Error(`pcs has no subcommand '${name}' to change`);
  return change === undefined ? original : change(original);
}
