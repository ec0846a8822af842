import type { PendingWork } from '../engine/exam/pending-work';
import { explain, firstQuestion } from '../explain/explain';
import { MESSAGES } from '../explain/messages';
import { reportOf } from '../explain/report';
import { cameToRest, Replay } from '../explain/work/replay';
import { reportOnAttempt } from './lab-attempt';

const pendingText = (work: PendingWork) =>
  work.kind === 'job' ? MESSAGES.unfinishedJob(work.machine, work.command) : MESSAGES.uncommitted(work.machine);

/** `quorate lab explain`. Exits with 0 if nothing fails, and with 1 if something does. */
export const explainLab = (args: readonly string[]): Promise<number> =>
  reportOnAttempt('explain', args, async ({ lab, work, present, pendingWork }, language, isJson) => {
    const replay = await Replay.of(lab, work);
    const question = await firstQuestion(lab, await (present ? cameToRest(lab, present) : replay.end()));
    const explanation = question && (await explain(replay, question, { present, checksRepair: isJson }));

    const lines = explanation ? reportOf(explanation, language) : [MESSAGES.nothingFails[language]];
    // An optional goal is explained only once nothing else fails.
    if (explanation?.subject.isOptional) lines[0] = `${MESSAGES.passed[language]} ${lines[0]}`;

    const jobs = (replay.played.at(-1)?.jobs ?? []).map((job): PendingWork => ({ kind: 'job', ...job }));
    const notes = (pendingWork ?? jobs).map((each) => pendingText(each)[language]);
    return { json: explanation, lines, notes, status: explanation ? 1 : 0 };
  });
