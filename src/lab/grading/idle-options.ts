/** An author's `update` sets all that might be wrong. The student is shown only what is. */
import { clustersOf } from '../../analysis/facts/clusters';
import { primitivesIn } from '../../analysis/facts/primitives';
import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';

/** A whole line that only sets parameters, to values that mean nothing to the shell. */
const UPDATE = /^(pcs (?:resource|stonith) update ([\w.-]+))((?: [\w-]+=[\w.,:/@-]*)+)$/;

/** Leaves out the parameters that an update wouldn't change, and a line that has no others. */
export function withoutIdleOptions(command: string, world: World): string {
  const lines = command.split('\n');

  const kept = lines.flatMap((line, at) => {
    const [, start, id, options] = UPDATE.exec(line) ?? [];
    if (!id || !options || lines.slice(0, at).some((earlier) => earlier.includes(id))) return line;

    const primitives = clustersOf(world).flatMap(({ cib }) => primitivesIn(cib).filter((each) => each.id === id));
    if (primitives.length === 0) return line;

    const changes = options
      .trim()
      .split(' ')
      .filter((option) => {
        const [name = '', value] = option.split('=');
        return primitives.some(({ parameters }) => entryOf(parameters, name) !== (value || undefined));
      });
    return changes.length > 0 ? [start, ...changes].join(' ') : [];
  });

  return kept.length > 0 ? kept.join('\n') : command;
}
