import { readCommandLine, textOf } from '../../shell/bash/command-line';
import { pcsForm } from '../../simulation/scripts/pcs-form';
import { Sandbox } from '../../simulation/scripts/sandbox';
import { isDirective, type ScriptStep } from '../../simulation/scripts/script';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { worldsDiffer } from '../grading/world-difference';

/** These only clear the cluster's records, so no check can tell afterwards whether they were typed. */
const CLEANUP = /^(pcs (resource|stonith) (cleanup|refresh)|crm_resource .*(--cleanup|--refresh))\b/;
const READ_ONLY_COMMAND = /^(sleep|crm_mon|pcs status|pcs (resource|stonith)( status)?$)/;

/** Why a solution may have this step without any goal noticing it; null if it may not. */
export async function excuseFor(
  step: ScriptStep,
  later: readonly ScriptStep[],
  before: World,
  after: World,
): Promise<Translated | null> {
  if (isImplied(step, later)) return { en: 'is implied by a later step', ko: '뒤의 명령에 포함되는 작업입니다' };
  if (await isInessential(step, before, after))
    return { en: 'only looks, waits or cleans up', ko: '조회, 대기 또는 정리만 합니다' };
  return null;
}

/** Whether a step's words alone excuse it, so that nothing has to be played without it. */
export function waitsOrCleansUp(step: ScriptStep, { machines }: World): boolean {
  if (step.machine === 'wait' && isDirective(step, Object.keys(machines))) return true;

  const commands = readCommandLine(step.command).commands.map(textOf).map(pcsForm);
  if (commands.some((text) => CLEANUP.test(text)))
    return commands.every((text) => CLEANUP.test(text) || READ_ONLY_COMMAND.test(text));
  return commands.length > 0 && commands.every((text) => /^(sleep \d+|crm_resource --wait)$/.test(text));
}

async function isInessential(step: ScriptStep, before: World, after: World): Promise<boolean> {
  // An agent that is at work starts again in a copy of the world, so the comparison below can't excuse every wait.
  if (waitsOrCleansUp(step, before)) return true;

  const idle = new Sandbox(before);
  await idle.wait(after.now - before.now);
  return !worldsDiffer({ ...idle.world, lab: undefined }, { ...after, lab: undefined }, step.command);
}

const commandsOf = ({ command }: ScriptStep) =>
  readCommandLine(command).commands.map((each) => textOf(each).split(' '));

/** Whether later steps would do this one's work anyway. `pvcreate` is customary, although `vgcreate` and `vgextend` imply it. */
function isImplied(step: ScriptStep, later: readonly ScriptStep[]): boolean {
  const added = later
    .filter(({ machine }) => machine === step.machine)
    .flatMap(commandsOf)
    .flatMap(([name, ...words]) => (name === 'vgcreate' || name === 'vgextend' ? words : []));
  const isImpliedWord = (word: string) => added.includes(word) || /^(-[fy]+|--yes|--force)$/.test(word);
  const commands = commandsOf(step);
  return commands.length > 0 && commands.every(([name, ...words]) => name === 'pvcreate' && words.every(isImpliedWord));
}
