import type { Element } from '../../../../../world/xml';
import type { Report } from '../../reports';
import { levelsByTarget, targetText } from '../../stonith/topology';

export interface StonithProfile {
  /** The listing of the fencing levels. */
  readonly levelLines: (cib: Element) => string[];
  /** The indentation of that listing below the devices. */
  readonly levelIndent: string;
  /** Checks of `sbd enable`'s options that only some releases make. */
  readonly checkSbdOptions?: (options: ReadonlyMap<string, string>, force: boolean) => Report[];
}

export const stonith: StonithProfile = {
  levelLines: (cib) =>
    levelsByTarget(cib).flatMap(({ target, levels }) => [
      `Target${target.kind === 'regexp' ? ' (regexp)' : ''}: ${targetText(target)}`,
      ...levels.map(({ attributes }) => `  Level ${attributes.index} - ${attributes.devices}`),
    ]),
  levelIndent: ' ',
};
