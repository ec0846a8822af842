import type { Group } from '../../../../storage/lvm/metadata';
import { moveOf, progressOf, removeMove, startCopying, stopCopying } from '../../../../storage/lvm/move';
import { completeMove } from '../../../../storage/lvm/move-completion';
import type { Move } from '../../../../world/lvm';
import { UsageError } from '../../../kit/options';
import { keepBackups } from '../backup';
import type { Command } from '../command';
import { commit } from '../commit';
import { splitPvOperand } from '../extent-ranges';
import { requireLock } from '../locks';
import { planMove } from '../move-plan';
import { pathOf } from '../report/fields';
import { LvmError, type Session } from '../session';
import { admit, eachGroup, namedGroup, WRITE } from '../targets';
import { member } from './pvchange';

const DEFAULT_INTERVAL = '15';

function requireLocks(lvm: Session, { vg }: Group, move: Move): void {
  for (const lv of vg.lvs) if (moveOf(vg, lv) === move) requireLock(lvm, vg, lv, 'ex');
}

function abort(lvm: Session, group: Group, move: Move): void {
  requireLocks(lvm, admit(lvm, group, { ...WRITE, partial: true }), move);
  removeMove(group.vg, move);
  commit(lvm, group);
  lvm.change((host) => stopCopying(host, group.vg, move));
}

/** Returns false if the move was aborted. The command may see disks that lvmpolld doesn't, as with `--devices`. */
function finish(lvm: Session, vgName: string, move: Move): boolean {
  const group = namedGroup(lvm, vgName, WRITE);
  const { vg } = group;
  const unfinished = vg.moves?.find(({ name }) => name === move.name);
  if (unfinished) {
    requireLocks(lvm, group, unfinished);
    if (!lvm.change((host) => completeMove(host, group, unfinished)))
      throw new LvmError('ABORTING: Mirror percentage check failed.');
  }

  keepBackups(lvm, undefined, vg);
  return move.volumes.every(
    ({ uuid, segments }) =>
      JSON.stringify(vg.lvs.find((lv) => lv.uuid === uuid)?.segments) === JSON.stringify(segments),
  );
}

async function follow(lvm: Session, { vg, devices }: Group, move: Move): Promise<void> {
  const intervalMs = 1000 * Math.max(1, Number.parseInt(lvm.given.value('interval') ?? DEFAULT_INTERVAL, 10));
  const report = (percent: number) => lvm.say(`${pathOf(devices.get(move.source))}: Moved: ${percent.toFixed(2)}%`);

  let reportAt = lvm.world.now;
  for (let progress = progressOf(lvm, vg, move); progress; progress = progressOf(lvm, vg, move)) {
    if (lvm.world.now >= reportAt) {
      report(progress.percent);
      reportAt = lvm.world.now + intervalMs;
      await lvm.flush();
    }
    await lvm.process.sleep(Math.max(1, Math.min(progress.remainingMs, reportAt - lvm.world.now)));
  }
  if (finish(lvm, vg.name, move)) report(100);
}

async function proceed(lvm: Session, moves: readonly { group: Group; move: Move }[]): Promise<void> {
  for (const { group, move } of moves) {
    requireLocks(lvm, admit(lvm, group, WRITE), move);
    lvm.change((host) => startCopying(host, group.vg, move));
  }
  if (!lvm.given.has('background') && !lvm.isTest) await lvm.each(moves, ({ group, move }) => follow(lvm, group, move));
}

async function resumeOrAbortAll(lvm: Session): Promise<void> {
  const groups: Group[] = [];
  await eachGroup(lvm, {}, (group) => groups.push(group));
  const moves = groups.flatMap((group) => (group.vg.moves ?? []).map((move) => ({ group, move })));
  if (lvm.given.has('abort')) await lvm.each(moves, ({ group, move }) => abort(lvm, group, move));
  else await proceed(lvm, moves);
}

async function pvmove(lvm: Session): Promise<void> {
  const [operand, ...targets] = lvm.given.operands;
  if (operand === undefined) return resumeOrAbortAll(lvm);

  const { path } = splitPvOperand(operand);
  if (!lvm.deviceAt(path)) {
    const message = `Cannot use ${path}: device not found`;
    throw lvm.given.has('abort') ? new LvmError(message) : new UsageError(message);
  }

  const { group, pv } = member(lvm, path);
  const { moves = [] } = group.vg;
  const running = moves.find(({ source }) => source === pv.uuid);
  if (lvm.given.has('abort')) return running && abort(lvm, group, running);
  if (running) {
    lvm.say(`Detected pvmove in progress for ${path}.`);
    if (targets.length > 0 || lvm.given.has('name')) lvm.warn('WARNING: Ignoring remaining command line arguments.');
    return proceed(lvm, [{ group, move: running }]);
  }

  const move = planMove(lvm, group, pv);
  group.vg.moves = [...moves, move];
  commit(lvm, group);
  return proceed(lvm, [{ group, move }]);
}

export const pvmoveCommand: Command = {
  summary: 'Move extents to other physical volumes',
  synopsis: ['PV[:PE-PE] [ PV[:PE-PE] ... ]', '[ --abort ]'],
  options: [
    '-n, --name=LV  only those of this LV',
    '-b, --background  return while the move goes on',
    '-i, --interval=Number  seconds between reports of progress',
    '--abort  give up unfinished moves',
    '--atomic  all LVs or none, as it always is here',
  ],
  run: pvmove,
};
