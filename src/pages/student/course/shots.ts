import type { Film, Frame } from '../../../engine/labs/explainer-frames';
import type { Step } from '../../../lab/course/steps';
import type { HistoryEntry } from '../../../world/history';
import type { CourseMessages } from './messages';

/** What belongs to a story; a boot's units and the single links would bury it. */
const TOLD =
  /^(power\.|token\.|membership\.formed|quorum\.|pacemaker\.(dc|fenc)|resource\.|danger\.|ticket\.|filesystem\.)/;
/** What each member says alike. */
const CHORUS = /^(token|membership|quorum|pacemaker)\./;

/** A film as it is shown: the frames in which the picture changes or something is told, and nothing told twice in a row. */
export function shotsOf({ frames }: Film): Frame[] {
  const told = new Map<string, number>();
  const isNews = ({ kind, facts, time }: HistoryEntry) => {
    const key = JSON.stringify([kind, facts]);
    const before = told.get(key);
    told.set(key, time);
    return TOLD.test(kind) && (!CHORUS.test(kind) || before === undefined || time - before > 1000);
  };
  return frames
    .map((frame) => ({ ...frame, entries: frame.entries.filter(isNews) }))
    .filter(
      ({ view, entries, step, output }, at) =>
        entries.length > 0 || step || output || view !== frames[at - 1]?.view || at === frames.length - 1,
    );
}

export function stepText(step: Step, words: CourseMessages): string {
  if (step.kind === 'wait') return words.wait(step.seconds);
  if (step.kind === 'panic') return words.panic(step.machine);
  return step.kind === 'split' ? words.split(step.island.join(', ')) : `${step.machines}# ${step.command}`;
}
