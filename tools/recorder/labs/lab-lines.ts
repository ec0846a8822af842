// A lab from the first command of its start world to its last checkpoint, as lines that the table of stand-ins rewrites.
import { existsSync, readFileSync } from 'node:fs';
import type { Lab } from '../../../src/lab/format/model';
import type { ActionFile } from '../../../src/lab/format/schema';
import { faultOf } from '../../../src/lab/grading/actions';
import type { FindLab } from '../../../src/lab/worlds/lab-world';
import { initiatorScript, targetScript } from '../../../src/lab/worlds/san';
import { readDirective } from '../../../src/simulation/scripts/directive';
import { expandRanges, isDirective, parseScript, type ScriptStep } from '../../../src/simulation/scripts/script';
import type { Move } from './moves';
import type { Play } from './plays';

const STAGES = new URL('../../../content/course/stages/', import.meta.url);
const SAN_NODES = ['node1', 'node2', 'node3', 'node4'];
const AFTER_SCRIPT = ['wait# 10', 'rest#'];

/** The lines that lead to the world in which students begin. The first is `world# NAME`, for a world that code builds. */
export async function startLines(lab: Lab, play: Play, find: FindLab): Promise<string[]> {
  const origin = lab.after === null ? worldLines(lab.world) : await solvedLines(await find(lab.after), play, find);

  const handouts = lab.handouts.flatMap(({ from, machine, to = '/root/', mode = '644', content }) => {
    if (machine === undefined) return [];
    const path = to.endsWith('/') ? to + from.split('/').at(-1) : to;
    return `${machine}# install -D -m ${mode} /dev/stdin ${path} <<'HANDOUT'\n${content.trimEnd()}\nHANDOUT`;
  });
  const before = lab.before ? [...lab.before.steps.map(stepLine), ...AFTER_SCRIPT] : [];
  return [...origin, ...handouts, ...before, ...lab.faults.map((action) => actionLine(action, play))];
}

async function solvedLines(lab: Lab, play: Play, find: FindLab): Promise<string[]> {
  const solution = lab.solutions[0]?.steps ?? [];
  return [...(await startLines(lab, play, find)), ...solution.map(stepLine), ...AFTER_SCRIPT];
}

export function worldLines(name: string): string[] {
  if (name === 'san') {
    return [
      'world# san',
      `node4# ${targetScript(['sdb', 'sdc', 'sdd'], '2G', SAN_NODES)}`,
      ...SAN_NODES.map((node) => `${node}# ${initiatorScript(node, '192.168.90.140')}`),
    ];
  }

  const stage = new URL(`${name.replace(/^after-/, '')}.sh`, STAGES);
  if (!name.startsWith('after-') || !existsSync(stage)) return [`world# ${name}`];

  const script = readFileSync(stage, 'utf8');
  const base = /^# world: (\S+)$/m.exec(script)?.[1] as string;
  return [...worldLines(base), ...expandRanges(parseScript(script)).map(stepLine), 'rest#'];
}

export function moveLine(move: Move, play: Play): string {
  if ('step' in move) return stepLine(move.step);
  if ('action' in move) return actionLine(move.action, play);
  if ('checkpoint' in move) return `checkpoint# ${move.checkpoint}`;
  return 'repair' in move ? 'repair#' : 'rest#';
}

function stepLine(step: ScriptStep): string {
  if (isDirective(step)) return actionLine(readDirective(step), {});
  return `${step.user === 'root' ? '' : `${step.user}@`}${step.machine}# ${step.command}`;
}

/** A fault becomes its kind and its other fields in alphabetical order: `fault# power action=off machine=node1`. */
function actionLine(written: ActionFile, { references = {} }: Pick<Play, 'references'>): string {
  const text = JSON.stringify(written).replace(/(runs|spare)\([^)]+\)/g, (name) => references[name] ?? name);
  const action: ActionFile = JSON.parse(text);
  if ('wait' in action) return `wait# ${action.wait}`;
  if ('run' in action) return `${action.run.machine}# ${action.run.command}`;

  const { kind, ...fields } = faultOf(action);
  const pairs = Object.entries(fields).map(([key, value]) => `${key}=${value}`);
  return ['fault#', kind, ...pairs.sort()].join(' ');
}
