import { codeOf } from '../../engine/class/code';
import { type Result, sealed } from '../../engine/class/result';
import type { Run } from '../../engine/class/run';
import { RELEASE } from '../../kernel/release';
import { labPrint } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import { labRevision } from '../../lab/format/revision';
import { gradeAll, threadGrader } from '../grade/graders';
import { labCatalogue } from '../labs';
import type { Bench } from './figure';

const STUDENTS = 30;
const JOBS = 2;
const RESULT_LIMIT_S = 60;
const HOUR_MS = 3_600_000;
const KEY_MS = 200;
/** What a student looks at after each step of the solution. */
const LOOKS = ['pcs status', 'lsblk', 'lvs', 'journalctl -n 20 --no-pager'];

/** An hour in the lab: each step of the solution and four looks at its effect, typed key by key with even pauses. */
function hourOf({ id, machines, solutions }: Lab, seed: number): Run {
  const lines = (solutions[0]?.steps ?? []).flatMap(({ machine, command }) =>
    [command, ...LOOKS].map((line) => ({ terminal: machines.indexOf(machine), keys: [...line, '\r'] })),
  );
  const typing = lines.reduce((sum, { keys }) => sum + keys.length * KEY_MS, 0);
  const pause = Math.ceil((HOUR_MS - typing) / (lines.length + 1)) + seed;
  const log: Run['legs'][number]['log'] = [
    [0, { kind: 'language', language: 'en' }],
    ...machines.map((machine, terminal): [number, Run['legs'][number]['log'][number][1]] => [
      0,
      { kind: 'open', terminal, machine, columns: 100, rows: 30 },
    ]),
  ];
  for (const { terminal, keys } of lines)
    for (const [at, data] of keys.entries())
      log.push([KEY_MS + (at === 0 ? pause : 0), { kind: 'keys', terminal, data }]);
  const time = log.reduce((sum, [wait]) => sum + wait, pause);
  return { start: { lab: id, world: 'bare', seed }, legs: [{ release: RELEASE, log, time }] };
}

/** The result of student number `at`, who has solved the lab in that way. */
export function hourLongResult(lab: Lab, at: number, sender?: string): Result {
  const { files } = lab;
  return sealed({
    quorate: 'result',
    format: 1,
    release: RELEASE,
    name: `Student ${at}`,
    sender,
    date: '',
    lab: lab.id,
    labPrint: labPrint(files),
    revision: labRevision(files),
    verdicts: Object.fromEntries(lab.goals.map(({ id }) => [id, 'met' as const])),
    worldPrint: '',
    run: hourOf(lab, at + 1),
  });
}

/** `quorate grade lvm --jobs 2` for a class, with the start world and each student's exam. */
export const gradeBench: Bench = async () => {
  const lab = await labCatalogue().lab('lvm');
  const { files } = lab;
  const submissions = Array.from({ length: STUDENTS }, (_, at) => {
    const result = hourLongResult(lab, at);
    return { source: result.name, text: codeOf(result) };
  });
  const before = process.cpuUsage();
  const began = performance.now();
  const graders = Array.from({ length: JOBS }, () => threadGrader());
  const graded = await gradeAll(submissions, () => ({ files }), graders, RESULT_LIMIT_S);
  const seconds = (performance.now() - began) / 1000;
  const { user, system } = process.cpuUsage(before);
  const failed = graded.find(({ verified }) => !verified?.score.passed || verified.elapsed < HOUR_MS);
  if (failed)
    throw new Error(
      `${failed.source} did not pass after an hour: ${JSON.stringify(failed.refused ?? failed.verified?.score)}`,
    );
  const name = `grading of ${STUDENTS} results of an hour each`;
  return [
    { name: `${name}, in ${JOBS} threads`, unit: 's', value: seconds, isCompared: true },
    { name, unit: 'CPU s', value: (user + system) / 1e6 },
  ];
};
