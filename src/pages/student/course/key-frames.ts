import type { ExplainerFrames, Frame } from '../../../engine/labs/explainer-frames';
import { type KindPattern, matchesKind } from '../../../kernel/history-kinds';
import type { Step } from '../../../simulation/scripts/steps';
import type { HistoryEntry } from '../../../world/history';
import type { CourseMessages } from './messages';

/** Event kinds shown in the player. Unit starts and individual link events would drown them out. */
const RELEVANT_KINDS: readonly KindPattern[] = [
  'danger.*',
  'filesystem.*',
  'membership.formed',
  'pacemaker.dc',
  'pacemaker.fenced',
  'pacemaker.fencing',
  'power.*',
  'quorum.*',
  'resource.*',
  'ticket.*',
  'token.*',
];
/** Event kinds that every member reports at about the same time. */
const DUPLICATED_KINDS: readonly KindPattern[] = ['membership.*', 'pacemaker.*', 'quorum.*', 'token.*'];

/** Selects the frames to show: those with a topology change or a relevant event. Duplicate events are removed. */
export function keyFrames({ frames }: ExplainerFrames): Frame[] {
  const lastSeen = new Map<string, number>();
  const isRelevant = ({ kind, facts, time }: HistoryEntry) => {
    const key = JSON.stringify([kind, facts]);
    const before = lastSeen.get(key);
    lastSeen.set(key, time);
    return (
      matchesKind(kind, RELEVANT_KINDS) &&
      (!matchesKind(kind, DUPLICATED_KINDS) || before === undefined || time - before > 1000)
    );
  };
  return frames
    .map((frame) => ({ ...frame, entries: frame.entries.filter(isRelevant) }))
    .filter(
      ({ view, entries, step, output }, at) =>
        entries.length > 0 || step || output || view !== frames[at - 1]?.view || at === frames.length - 1,
    );
}

export function stepText(step: Step, t: CourseMessages): string {
  if ('wait' in step) return t.wait(step.wait);
  if ('command' in step) return `${step.machines}# ${step.command}`;
  const { fault } = step;
  if (fault.kind === 'split') return t.split(fault.island.join(', '));
  return fault.kind === 'power' && fault.action === 'crash'
    ? t.panic(fault.machine)
    : `fault# ${JSON.stringify(fault)}`;
}
