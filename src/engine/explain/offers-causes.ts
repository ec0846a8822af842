import { sittingOf } from '../../lab/format/sitting-key';
import { isLocked } from '../../simulation/locks';
import type { EngineContext } from '../context';

/** Whether a result, or a task's hint, may tell the cause of a failure now. */
export function offersCauses({ labSession, sittingAccess, examClock, world }: EngineContext): boolean {
  const port = labSession.lab;
  const lab = port?.display?.(world);
  if (!port || !lab || sittingAccess.isSealed || sittingAccess.isLocked || examClock.withheld) return false;
  if (lab.findsCauses) return true;

  const isDrawn = lab.hasTasks === true || lab.isDrill === true;
  if (!lab.isOver) return isDrawn && lab.deadline === undefined && !isLocked(world, 'hints');

  // An instructor's own exam keeps its answers, unless they release them on their server.
  const isImported = port.id.includes('@');
  return isDrawn || !isImported || sittingOf(port.id) !== undefined;
}
