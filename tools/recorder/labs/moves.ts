// What happens in a lab after its start. The real nodes and the simulator both play this list.
import { readFileSync } from 'node:fs';
import { injectionsOf } from '../../../src/analysis/stress/injections';
import type { Fault } from '../../../src/faults/fault';
import type { Lab } from '../../../src/lab/format/model';
import type { ActionFile } from '../../../src/lab/format/schema';
import { variedScript } from '../../../src/lab/prover/requirements/attempt';
import { expandRanges, parseScript, type ScriptStep } from '../../../src/simulation/scripts/script';
import type { PlayedLabs } from './played-labs';
import type { Play } from './plays';

export type Move =
  | { readonly step: ScriptStep }
  | { readonly action: ActionFile }
  /** Ends the faults, and switches on the nodes that are off. */
  | { readonly repair: true }
  /** Lets the cluster finish what it is doing. */
  | { readonly rest: true }
  | { readonly checkpoint: string };

const STORAGE_SERVER = 'node4';
const AFTER_SOLUTION_SECONDS = 20;
/** Long enough for a fenced node to return. */
const AFTER_FAULT_SECONDS = 60;

/** The commands that a checkpoint types on each running node. */
export function probeOf({ show = [] }: Play): string {
  const common = readFileSync(new URL('probe.sh', import.meta.url), 'utf8').split('\n');
  return [...common.filter((line) => line !== '' && !line.startsWith('#')), ...show].join('\n');
}

export function movesOf(labs: PlayedLabs, play: Play): Move[] {
  const faults = (play.faults ?? []).flatMap((fault, at): Move[] => {
    if (/^[\w-]+# /.test(fault)) return expandRanges(parseScript(fault)).map((step) => ({ step }));
    if (fault === 'look') return [{ checkpoint: `look-${at + 1}` }];

    const { moves, seconds } = faultMoves(labs.at(-1) as Lab, play, fault);
    const name = `${at + 1}-${fault.replace(/\W+/g, '-')}`;
    return [...moves, ...ending(play.recovery ?? Math.max(seconds, AFTER_FAULT_SECONDS), name)];
  });
  return [...startMoves(play), ...solutionMoves(labs, play), ...faults];
}

function startMoves({ stretch, patience }: Play): Move[] {
  // The real nodes have skipped the earlier parts, so there is nothing to compare yet.
  if (stretch) return [];
  return patience ? ending(patience, 'start') : [{ checkpoint: 'start' }];
}

const ending = (wait: number, checkpoint: string): Move[] => [{ action: { wait } }, { rest: true }, { checkpoint }];

/** The steps of the wrong attempt, or else of the first solution. */
export function stepsOf(lab: Lab, { id, wrong }: Play): readonly ScriptStep[] {
  const script = wrong ? variedScript(wrong.attempt, lab, { file: id, line: 1 }) : lab.solutions[0];
  return script?.steps ?? [];
}

const asWritten = ({ machine, command }: ScriptStep): string => `${machine}# ${command}`;

function solutionMoves(labs: PlayedLabs, play: Play): Move[] {
  const { id, stretch, checkAfter = [], patience = AFTER_SOLUTION_SECONDS } = play;
  const lines = labs.flatMap((lab) => stepsOf(lab, play).map(asWritten));
  const missing = checkAfter.find((line) => !lines.includes(line));
  if (missing) throw new Error(`${id}: the script has no step "${missing}"`);

  return labs.flatMap((lab) => {
    const prefix = stretch ? `${lab.id.replace(`${play.lab}--`, '')}.` : '';
    const moves = stepsOf(lab, play).flatMap((step, at): Move[] =>
      checkAfter.includes(asWritten(step)) ? [{ step }, { checkpoint: `${prefix}step-${at + 1}` }] : [{ step }],
    );
    return [...moves, ...ending(patience, `${prefix}solved`)];
  });
}

/** Looks a fault up in the lab's exam or promises, and returns it with the time that the lab allows for recovery. */
function faultMoves({ id, exam }: Lab, play: Play, fault: string): { moves: Move[]; seconds: number } {
  const [kind = '', target = '', detail = ''] = fault.split(' ');
  if (kind === 'repair') return { moves: [{ repair: true }], seconds: 0 };

  if (kind === 'exam') {
    const trial = exam.find((each) => each.id === target && each.actions.length > 0);
    if (!trial) throw new Error(`${id}: the exam has no scripted trial "${target}"`);
    const moves = trial.actions.map((action) => ({ action }));
    return { moves, seconds: Math.max(...trial.expect.map(({ within }) => within)) };
  }

  const promise = exam.find((trial) => trial.promise?.under.some((each) => each === kind))?.promise;
  if (!promise) throw new Error(`${id}: no promise is made under "${kind}"`);
  const moves = promisedFaults(play, kind, target, detail).map((each) => ({ action: { fault: each } }));
  return { moves, seconds: promise.within };
}

function promisedFaults({ nodes }: Play, kind: string, machine: string, detail: string): readonly Fault[] {
  const side = machine.split(',');
  const others = nodes.filter((node) => !side.includes(node));
  switch (kind) {
    case 'power-off':
    case 'freeze':
    case 'isolate':
      return injectionsOf({ kind, machine });
    case 'split':
      return injectionsOf({ kind, sides: [side, others] });
    case 'link':
      return injectionsOf({ kind, machine, peers: others, network: detail });
    case 'storage-path':
      return [{ kind: 'link', network: detail, from: machine, to: STORAGE_SERVER, cut: true }];
    case 'kill':
      return [{ kind: 'process', machine, name: detail, action: 'kill' }];
    default:
      throw new Error(`a fault of the kind "${kind}" can't be played`);
  }
}
