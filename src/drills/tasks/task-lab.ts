import { stringify } from 'yaml';
import type { LabFiles } from '../../lab/format/files';
import type { LabFile, TopologyFile } from '../../lab/format/schema';
import { joined, type Translated } from '../../text/translated';
import { runningBaseOf } from '../history';
import { DRAWN_FORMAT, TASK_KEY } from '../lab-files';
import { type Step, scriptOf, stepsOf } from '../steps';
import { codeOfTask } from './code';
import { failoverGuard, goalIdOf, goalsOfTask, keepGuard } from './goals';
import type { TaskKey } from './key';
import { allOf, mistakeOf, siteOfTask, solutionsOf, type Task, textOf } from './task';
import { taskText } from './text';

/** The last part of the addresses of the machines that a kind may add. */
const NUMBERS = { store: 100, spare: 99 };

interface Parts {
  readonly tasks: readonly [Task, ...Task[]];
  readonly lab: Omit<LabFile, 'world' | 'machines'>;
  readonly text: Translated;
  readonly key: TaskKey;
  /** What is broken after the set-up. */
  readonly fault?: readonly Step[];
}

/** The files of a task's lab. `id` is the name of its folder. */
export function taskLab(task: Task, id = codeOfTask(task.kind.id, task.seed)): LabFiles {
  const lab: Parts['lab'] = {
    id,
    title: task.kind.title,
    duration: task.kind.minutes,
    locked: ['host'],
    goals: [...goalsOfTask(task), keepGuard([task]), failoverGuard(task)],
  };
  const solutions = solutionsOf(task).map((steps, at) => [
    at ? `solution-${at + 1}.sh` : 'solution.sh',
    scriptOf(steps),
  ]);

  return {
    ...siteLab({ tasks: [task], lab, text: taskText(task), key: { tasks: [answerOf(task)] } }),
    ...Object.fromEntries(solutions),
    'wrong/mistake.sh': scriptOf(mistakeOf(task)),
  };
}

/** A wait between two commands is part of the procedure: a fenced node must be back before the next is fenced. */
function asShown(solution: readonly Step[]): Step[] {
  return solution.flatMap(({ machine, command }, at) => {
    // The explanation gives the reasons, in the reader's language.
    if (machine !== 'wait') return { machine, command: command.replace(/ # Precaution: .*/, '') };

    const next = solution.slice(at).find((step) => step.machine !== 'wait');
    return next ? { machine: next.machine, command: `sleep ${command}` } : [];
  });
}

export function answerOf(task: Task): TaskKey['tasks'][number] {
  const { id, skill, title, hint, source, isOwn = false } = task.kind;
  const [solution = []] = solutionsOf(task);

  return {
    goal: goalIdOf(task),
    kind: id,
    isOwnKind: isOwn,
    skill,
    title,
    hint: textOf(task, hint),
    // What sets this task apart comes before what its kind has in common.
    explanation: textOf(task, joined(...allOf(task, 'explanation').toReversed())),
    source,
    solution: asShown(solution),
  };
}

/** A lab, without its solutions, whose start is a drill's base with what the tasks add to it. */
export function siteLab({ tasks, lab, text, key, fault = [] }: Parts): LabFiles {
  const topology = topologyOf(tasks);
  const file: LabFile = {
    format: DRAWN_FORMAT,
    gradeAfterRestart: true,
    world: 'ready',
    topology,
    machines: topology.machines.map(({ name }) => name),
    ...lab,
  };

  return {
    'lab.yaml': stringify(file, { lineWidth: 0, aliasDuplicateObjects: false }),
    'ko.md': text.ko,
    'en.md': text.en,
    'before.sh': scriptOf([...setupOf(tasks), ...fault]),
    [TASK_KEY]: `${JSON.stringify(key, null, 2)}\n`,
  };
}

function setupOf(tasks: Parts['tasks']): Step[] {
  const [first] = tasks;
  return [
    ...stepsOf(runningBaseOf(first), siteOfTask(first)),
    ...tasks.flatMap((task) => stepsOf(allOf(task, 'setup').join('\n'), siteOfTask(task))),
  ];
}

function topologyOf(tasks: Parts['tasks']): TopologyFile {
  const { topology, nodes, values } = siteOfTask(tasks[0]);

  const machines = [...new Set(tasks.flatMap(({ kind }) => kind.machines ?? []))]
    .map((role) => ({ name: values.get(role) ?? role, number: NUMBERS[role] }))
    .filter(({ name }) => !topology.machines.some((machine) => machine.name === name));

  const names = tasks.flatMap(({ kind }) => kind.disks ?? []).sort();
  const disks = [...(topology.disks ?? []), ...names.map((name) => ({ name, size: '1G', machines: nodes.toSorted() }))];

  return {
    ...topology,
    machines: [...topology.machines, ...machines],
    ...(disks.length > 0 && { disks, systemDisk: 'sda' }),
  };
}
