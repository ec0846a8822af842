import { basename } from 'node:path';
import { parseScenario } from '../../../src/conformance/scenario';
import type { CommandOptions } from '../cluster/command';
import { type DirectiveName, isDirective, isNode, RACK_SYNTAX, SYNTAX } from './syntax';

export type Instruction =
  | { readonly kind: 'note'; readonly text: string }
  | ({
      readonly kind: 'step';
      readonly node: string;
      readonly command: string;
      readonly quiet: boolean;
    } & CommandOptions)
  | { readonly kind: 'directive'; readonly name: DirectiveName; readonly args: readonly string[] };

export interface Scenario {
  readonly name: string;
  readonly instructions: readonly Instruction[];
}

const STARTS: readonly DirectiveName[] = ['up', 'kernels', 'nodes'];

/** In user-mode Linux, pcsd doesn't start at boot, a pulled cable goes unnoticed, and the journal has a clock of its own. */
const ONLY_IN_CONTAINERS: readonly DirectiveName[] = ['cluster', 'link', 'journal'];

/** Reads a scenario. Throws one error that names every bad line, so that none is found minutes into a recording. */
export function readScenario(path: string, text: string): Scenario {
  const instructions: Instruction[] = [];
  const problems: string[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (line.trim() === '') continue;
    try {
      const instruction = readLine(line.trimEnd());
      // After a bad line it is unknown which nodes run.
      if (problems.length === 0) checkOrder(instruction, instructions);
      instructions.push(instruction);
    } catch (error) {
      problems.push(`${path}:${index + 1}: ${(error as Error).message}`);
    }
  }

  if (problems.length > 0) throw new Error(problems.join('\n'));
  if (instructions.every(({ kind }) => kind === 'note')) throw new Error(`${path}: the scenario is empty`);
  return { name: basename(path, '.scn'), instructions };
}

export const uses = (instructions: readonly Instruction[], directive: DirectiveName): boolean =>
  instructions.some((each) => each.kind === 'directive' && each.name === directive);

function readLine(text: string): Instruction {
  if (/^node\d# /.test(text)) throw new Error('a step is written with $, as in "node1$ pcs status"');
  const [line] = parseScenario(text);
  if (!line) return { kind: 'note', text: text.slice(2) };
  if (line.kind === 'step') {
    if (!isNode(line.node)) throw new Error(`there is no ${line.node}; the nodes are node1 to node5`);
    return line;
  }

  const { name, argument } = line;
  if (!isDirective(name)) throw new Error(`unknown directive !${name}`);
  const match = SYNTAX[name].pattern.exec(argument);
  if (!match) throw new Error(`usage: !${name} ${SYNTAX[name].usage}`.trimEnd());
  return { kind: 'directive', name, args: match.slice(1).map((group) => group ?? '') };
}

const hasStart = (instructions: readonly Instruction[]) => STARTS.some((name) => uses(instructions, name));

function checkKernels(name: DirectiveName, before: readonly Instruction[]): void {
  if (name === 'kernels' && hasStart(before)) throw new Error('!kernels must come first');
  if (uses(before, 'kernels') && [...STARTS, ...ONLY_IN_CONTAINERS].includes(name))
    throw new Error(`!${name} can't be used after !kernels`);
}

function checkOrder(instruction: Instruction, before: readonly Instruction[]): void {
  if (instruction.kind === 'note') return;
  if (instruction.kind === 'directive') checkKernels(instruction.name, before);
  if (hasStart([instruction])) return;

  if (!hasStart(before)) throw new Error('a scenario starts with !up, !kernels or !nodes');
  const hasRack = uses(before, 'nodes') || uses(before, 'rack');
  if (instruction.kind === 'directive' && Object.hasOwn(RACK_SYNTAX, instruction.name) && !hasRack)
    throw new Error(`!${instruction.name} needs a scenario that starts with !nodes`);

  const booted = before.flatMap(nodesBootedBy);
  const unbooted = nodesNeededBy(instruction).find((node) => !booted.includes(node));
  if (unbooted) throw new Error(`${unbooted} has not been booted`);
}

function nodesBootedBy(instruction: Instruction): string[] {
  const boots = instruction.kind === 'directive' && [...STARTS, 'boot', 'mains'].includes(instruction.name);
  return boots ? nodesIn(instruction.args) : [];
}

function nodesNeededBy(instruction: Exclude<Instruction, { kind: 'note' }>): string[] {
  if (instruction.kind === 'step') return [instruction.node];
  const runsCommands = ['cluster', 'settle', 'waitfor', 'all', 'bg', 'poll', 'fault', 'say'].includes(instruction.name);
  return runsCommands ? nodesIn(instruction.args) : [];
}

const nodesIn = (args: readonly string[]) => args.map((arg) => arg.split(',')).find((list) => list.every(isNode)) ?? [];
