/** A copy checks itself, so that its own faults are not blamed on the real cluster. */
import { resourceOf } from '../../../analysis/judge/kills';
import { BROKEN_COPY } from '../../../analysis/rehearsal-notes';
import { newEntries } from '../../../faults/watchers/watcher';
import { readStatus } from '../../../pacemaker/scheduler/state';
import { Sandbox } from '../../../simulation/scripts/sandbox';
import type { RehearsalNote } from '../../../world/rehearsal';
import type { World } from '../../../world/world';
import { parseXml } from '../../../xml/parse';

/** Long enough for a start to time out, and for every usual monitor to run. */
const TRIAL_MS = 180_000;

/** Lets a fork run without any fault, and adds a note if a resource fails there of which the files record no failure. */
export async function withSelfCheck(world: World): Promise<World> {
  const { rehearsal } = world;
  // A stand-in needs nothing of its machine. Only a real server can miss something in the copy.
  if (!rehearsal?.database) return world;

  const sandbox = new Sandbox({ ...world, discardsLogs: true });
  await sandbox.wait(TRIAL_MS);

  const recorded = readStatus(parseXml(rehearsal.cib), rehearsal.time).failures.map(({ resource }) => resource.baseId);
  const failure = newEntries(world, sandbox.world).find(
    (entry) => entry.kind === 'resource.failed' && !recorded.includes(resourceOf(entry)),
  );
  if (!failure) return world;

  const resource = resourceOf(failure);
  const { machine, facts } = failure;
  const reason = facts.reason ? ` (${facts.reason})` : '';
  const note: RehearsalNote = {
    kind: 'omission',
    topic: BROKEN_COPY,
    resources: [resource],
    text: {
      ko: `사본에 문제가 있습니다. 장애가 없는데도 ${machine}에서 ${resource} 리소스의 ${facts.operation} 작업이 실패하지만${reason}, 파일에는 그런 기록이 없습니다. 이 사본으로는 실제 클러스터를 판정할 수 없습니다.`,
      en: `The copy is at fault: left alone, it fails the ${facts.operation} of ${resource} on ${machine}${reason}, which the files don't record. The real cluster can't be judged from this copy.`,
    },
  };
  return { ...world, rehearsal: { ...rehearsal, notes: [note, ...rehearsal.notes] } };
}
