import type { EngineContext } from '../context';
import { ReplayError } from '../replay/player';
import { workOfSession } from '../replay/session-work';
import { stageOf } from '../replay/stage-of';

const CALLS_CRM = /\bcrm\b/;

/** The history has only the line that opened crm's prompt. This adds what was typed there, by that line's entry. */
export async function crmDialogues(engine: EngineContext): Promise<Map<number, string>> {
  const dialogues = new Map<number, string>();
  // Finding them takes a replay.
  if (!engine.world.history.some((entry) => entry.kind === 'command.typed' && CALLS_CRM.test(entry.facts.line)))
    return dialogues;

  try {
    const { lines } = await workOfSession(engine.timeline.log.moment, stageOf(engine, engine.options.factory), {
      withChecks: true,
    });
    for (const { source, keys = [] } of lines)
      if (source.entryId !== undefined && CALLS_CRM.test(source.text))
        dialogues.set(source.entryId, `${source.text}\n${keys.join('').replaceAll('\r', '\n')}`.trim());
  } catch (error) {
    if (!(error instanceof ReplayError)) throw error;
  }
  return dialogues;
}
