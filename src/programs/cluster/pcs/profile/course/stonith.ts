import type { Element } from '../../../../../world/xml';
import { levelsByTarget, targetText } from '../../stonith/topology';

export interface StonithProfile {
  /** The listing of the fencing levels. */
  readonly levelLines: (cib: Element) => string[];
  /** The indentation of that listing below the devices. */
  readonly levelIndent: string;
}

export const stonith: StonithProfile = {
  levelLines: (cib) =>
    levelsByTarget(cib).flatMap(({ target, levels }) => [
      `Target${target.kind === 'regexp' ? ' (regexp)' : ''}: ${targetText(target)}`,
      ...levels.map(({ attributes }) => `  Level ${attributes.index} - ${attributes.devices}`),
    ]),
  levelIndent: ' ',
};
