import type { Pause } from '../../kernel/runtime';
import { type Caution, cautionText } from '../../lab/effects/cautions';
import { describeChanges } from '../../lab/effects/lasting/describe';
import { shortened } from '../../lab/effects/wording/statement';
import type { Lab } from '../../lab/format/model';
import { aftermath } from '../../lab/prover/play';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { asTyped, type Line, promptOf, type Work } from '../work/line';
import { Replay } from '../work/replay';
import { saveOf } from '../work/saves';
import { cautionsByLine } from './cautions';
import { compareWithLab, inOwnNames, restedEnd } from './other-changes';
import type { CautionRemark, CautionReport, ChangeReport, Remark } from './report';
import { toleratedRemarks } from './tolerated';

interface CautionOptions {
  /** The work is a drill's repair of a cluster in production. */
  readonly isRepair?: boolean;
  readonly pause?: Pause;
}

interface Options {
  /** The lab's start, if the work doesn't reach back to it. */
  readonly start?: World;
  /** The student's world, which also has what was not typed. */
  readonly present?: World;
}

const commandOf = (line: Line) =>
  `${promptOf(line)} ${shortened(saveOf(line.command) ? line.source.text : asTyped(line))}`;

/** Says where a caution applies, given the lines that called for it. */
type Locate = (text: Translated, lines: readonly Line[]) => Remark;

const byCommand: Locate = (text, lines) => ({ command: [...new Set(lines.map(commandOf))].join('\n'), text });

const byMachine: Locate = (text, lines) => {
  const machines = [...new Set(lines.map(({ machine }) => machine))].join(', ');
  const place = { ko: `${machines}에서 실행하는 단계:`, en: `A step on ${machines}:` };

  return { command: null, text: joined(place, text) };
};

type LineCaution = Caution & { readonly line: Line };

async function cautionsIn(replay: Replay, kind: 'result' | 'repair'): Promise<LineCaution[]> {
  const byLine = cautionsByLine(replay, await restedEnd(replay), kind);
  return [...byLine].flatMap(([{ line }, cautions]) => cautions.map((caution) => ({ ...caution, line })));
}

/** One for each kind of caution. It is needed only if the `needed` ones concern all the same things. */
function cautionRemarks(
  found: readonly LineCaution[],
  locate: Locate,
  needed: readonly Caution[] = [],
): CautionRemark[] {
  return [...Map.groupBy(found, ({ id }) => id)].map(([id, alike]) => {
    const names = alike.flatMap((each) => each.names);
    const lines = alike.map(({ line }) => line);
    const isNeeded = names.every((name) => needed.some((each) => each.id === id && each.names.includes(name)));

    return { id, ...locate(cautionText({ id, names }), lines), ...(isNeeded && { isNeeded }) };
  });
}

/** `start` is the lab's. Throws MistakeError if its solution does too much work. */
export async function reportCautions(work: Replay, start: World, options: CautionOptions = {}): Promise<CautionReport> {
  const { isRepair, pause } = options;
  const [solution] = work.lab.solutions;
  const model = solution && (await inOwnNames(work, solution, start, pause));

  const needed = model && isRepair ? await cautionsIn(model, 'repair') : [];
  const own = cautionRemarks(await cautionsIn(work, isRepair ? 'repair' : 'result'), byCommand, needed);
  const references = model ? [await restedEnd(model), start] : [start];
  const cautions = [
    // These have no command, and would seem to belong to the one before them.
    ...(await toleratedRemarks(work.lab, await restedEnd(work), references, own, pause)),
    ...own,
  ];

  const ofModel = model ? cautionRemarks(await cautionsIn(model, 'result'), byMachine) : [];
  return { cautions, solutionCautions: ofModel.filter(({ id }) => !cautions.some((each) => each.id === id)) };
}

/** The other changes and the cautions of a student's work. Throws MistakeError if the lines do too much work. */
export async function reportChanges(lab: Lab, work: Work, options: Options = {}): Promise<ChangeReport> {
  const { start = work.start, present } = options;
  const replay = await Replay.of(lab, work);
  const end = await (present ? aftermath(present.lab?.handedIn ?? present) : restedEnd(replay));
  const others = await compareWithLab(replay, start, end);

  return {
    hasSolution: lab.solutions.length > 0,
    changes: [...others].map(([played, changes]) => ({
      command: played ? commandOf(played.line) : null,
      text: joined(...describeChanges(changes)),
    })),
    ...(await reportCautions(replay, start)),
  };
}
