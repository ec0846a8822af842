import * as z from 'zod/mini';
import { isClusterId } from '../../../engine/clusters/cluster';
import { entryOf } from '../../../kernel/records';
import { screens } from '../../shared/terminals/screens';

const stateSchema = z.looseObject({ screens: z.record(z.string(), z.record(z.string(), z.string())) });

/**
 * Takes the clusters' screens out of a file's page state. They are added once the engine has said where each cluster went,
 * since one that this browser has too comes back under another id.
 */
export function separateClusterScreens(state: unknown) {
  const parsed = stateSchema.safeParse(state).data;
  const ofLabs = Object.entries(parsed?.screens ?? {}).filter(([id]) => !isClusterId(id));

  return {
    rest: parsed ? { ...parsed, screens: Object.fromEntries(ofLabs) } : state,
    addScreens: (idInFile: string, id: string) =>
      screens.add(id, entryOf(parsed?.screens, idInFile) ?? {}, { replaces: true }),
  };
}
