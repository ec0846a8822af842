import { toolSetOf } from '../../kernel/tool-set';
import type { ToolSetName } from '../../world/tool-set';
import type { EngineContext } from '../context';
import { resetLab } from '../labs/lab-switching';
import type { KeptTools } from '../protocol';
import { isUntouched } from '../replay/input-log';

/** Starts the open lab or cluster again with the chosen tool set, unless it has work in it or the lab prescribes its tools. */
export async function applyToolSet(engine: EngineContext, chosen: ToolSetName): Promise<KeptTools | null> {
  const tools = toolSetOf(engine.world);
  if (tools === chosen) return null;
  if (engine.labSession.catalogue.labs.some((lab) => lab.id === engine.lab && lab.tools !== undefined))
    return { tools, because: 'lab' };
  if (!isUntouched(engine.timeline.log.branch)) return { tools, because: 'work' };
  await engine.labLoaded();
  await resetLab(engine, chosen);
  return null;
}
