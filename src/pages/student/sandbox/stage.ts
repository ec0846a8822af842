import { CHAPTERS } from '../../../lab/worlds/chapters';
import { CLUSTERS } from '../../../lab/worlds/practice-clusters';

/** The stage at whose end `#cluster=ID` begins: a practice cluster or a checkpoint of the slides. Null for an unknown id. */
export function stageOf(id: string): string | null {
  if (Object.hasOwn(CLUSTERS, id)) return `practice-${id}`;
  return Object.hasOwn(CHAPTERS, id) ? id : null;
}
