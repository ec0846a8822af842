import type { World } from '../../world/world';
import type { AnswerKey } from './answer-key';
import { clueLines, logLines } from './evidence';
import { type Risk, risksOf } from './risks';

type KeyCause = AnswerKey['causes'][number];

/** What a student reads after a drill. */
export interface Debrief {
  readonly causes: readonly (Pick<KeyCause, 'id' | 'topic' | 'title' | 'explanation' | 'cure'> & {
    readonly isLatent: boolean;
    readonly log: readonly string[];
    /** The shortest way to the cause, with what each command printed when the drill began. */
    readonly way: readonly { readonly machine: string; readonly command: string; readonly lines: readonly string[] }[];
  })[];
  readonly typed: number;
  readonly risks: readonly Risk[];
}

const LOG_LINES_MAX = 8;
const CLUE_LINES_MAX = 4;

/** `start` is the world in which this student's run began, so the lines are those that they could have seen. */
export async function debriefOf(key: AnswerKey, start: World, present: World): Promise<Debrief> {
  const causes: Debrief['causes'][number][] = [];
  for (const { clues, log, ...cause } of key.causes) {
    const way = [];
    for (const clue of clues) {
      const { machine, command } = clue;
      way.push({ machine, command, lines: (await clueLines(clue, start)).slice(0, CLUE_LINES_MAX) });
    }
    const lines = log === undefined ? [] : logLines(log, start, key.changedAt).slice(0, LOG_LINES_MAX);
    causes.push({ ...cause, isLatent: log === undefined, log: lines, way });
  }
  const typed = present.history
    .filter(({ kind, time }) => kind === 'command.typed' && time >= start.now)
    .map(({ machine, facts }) => ({ machine: machine ?? '', command: String(facts.line) }));
  const cure = key.causes.flatMap((cause) => cause.cure);
  return { causes, typed: typed.length, risks: risksOf(typed, cure) };
}
