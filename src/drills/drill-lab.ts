import { stringify } from 'yaml';
import type { LabFiles } from '../lab/format/files';
import type { LabFile } from '../lab/format/schema';
import { answerKeyOf } from './answer-key';
import { BASES, usesPacemaker } from './bases';
import type { Cause } from './cause';
import { labIdOfDrill } from './code';
import { type Drill, difficultyOf, inCureOrder, incidentOf } from './drill';
import { hintsOf } from './hints';
import { historyOf, setupOf } from './history';
import { keepalivedExamOf, keepalivedGoalsOf } from './keepalived-requirements';
import { ANSWER_KEY, DRAWN_FORMAT } from './lab-files';
import { examOf, goalsOf } from './requirements';
import { KEEPALIVED_SHORTCUTS, shortcutsOf } from './shortcuts';
import { type Site, siteOf } from './site';
import { fill, type Step, scriptOf, stepsOf } from './steps';
import { subjectOf, ticketOf } from './ticket';

/** Gives `lab.yaml` and the set-up as an earlier release had them. */
type Backdate = (lab: LabFile, site: Site) => { lab: LabFile; setup: Step[] };

/** The files of a drill's lab. `id` is the name of its folder. */
export function drillLab(drill: Drill, id = labIdOfDrill(drill), backdate?: Backdate): LabFiles {
  const base = BASES[drill.base];
  const site = siteOf(drill.seed, base);
  const isPacemaker = usesPacemaker(drill.base);
  const lab: LabFile = {
    id,
    format: DRAWN_FORMAT,
    // The test looks for weaknesses in its own way.
    tolerated: 'all',
    title: subjectOf(drill, site),
    difficulty: difficultyOf(drill),
    world: 'ready',
    topology: site.topology,
    machines: site.topology.machines.map(({ name }) => name),
    locked: ['faults', 'host', 'diagnosis', 'why', 'causes'],
    faults: historyOf(drill, site).map(({ action }) => action),
    goals: (isPacemaker ? goalsOf : keepalivedGoalsOf)(drill, site),
    hints: hintsOf(drill, site),
    exam: (isPacemaker ? examOf : keepalivedExamOf)(drill, site),
  };
  const earlier = backdate?.(lab, site);
  const ticket = ticketOf(drill, site);
  const solution = solutionOf(drill, site);
  const wait = stepsOf('client# sleep 30', site);
  // A shortcut must fail even when it is all that is wrong. A cause's own wrong attempts replace its cure.
  const wrong = [
    ...Object.entries(isPacemaker ? shortcutsOf(base) : KEEPALIVED_SHORTCUTS).map(
      ([name, script]) => [name, [...solution, ...stepsOf(script, site), ...wait]] as const,
    ),
    ...Object.entries(drill.causes[0].wrong ?? {}).map(
      ([name, script]) => [name, [...stepsOf(script, site), ...wait]] as const,
    ),
  ];
  return {
    'lab.yaml': stringify(JSON.parse(fill(JSON.stringify(earlier?.lab ?? lab), site)), { lineWidth: 0 }),
    'ko.md': ticket.ko,
    'en.md': ticket.en,
    'before.sh': scriptOf(earlier?.setup ?? setupOf(drill, site)),
    'solution.sh': scriptOf(solution),
    ...Object.fromEntries(wrong.map(([name, steps]) => [`wrong/${name}.sh`, scriptOf(steps)])),
    [ANSWER_KEY]: `${JSON.stringify(answerKeyOf(drill, site), null, 2)}\n`,
  };
}

/** The incident is cured first, so that the cures of latent causes find a working cluster. */
function solutionOf(drill: Drill, site: Site): Step[] {
  const curesOf = (causes: readonly Cause[]) =>
    causes.flatMap(({ cure }) => cure.flatMap(({ type }) => stepsOf(type, site)));
  const order = inCureOrder(drill);
  const others = order.splice(order.indexOf(drill.causes[0]) + 1);
  const wait = stepsOf('client# sleep 150', site);
  return [
    ...curesOf(order),
    ...stepsOf(incidentOf(drill)?.undo ?? '', site),
    ...wait,
    ...curesOf(others),
    ...(others.length > 0 ? wait : []),
  ];
}
