import { formatSize, utilLinuxSize } from '../../programs/kit/size';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Mark } from './diagram';
import type { DiagramMessages } from './messages';

/** What all rows of one diagram are drawn from. */
export interface DiagramContext {
  readonly world: World;
  /** The machines that have a column. */
  readonly machines: readonly Machine[];
  readonly t: DiagramMessages;
}

export const sizeText = (bytes: number): string => formatSize(bytes, utilLinuxSize);

export const sizeNote = (bytes: number): Mark => ({ id: 'size', tone: 'plain', text: sizeText(bytes) });

export const namesOf = (machines: readonly Machine[]): string => machines.map(({ name }) => name).join(', ');
