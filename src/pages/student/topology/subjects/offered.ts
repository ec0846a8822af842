import type { PublicView } from '../../../../engine/view';
import type { StageSubject } from '../../../../lab/format/schema';
import type { HistoryEntry } from '../../../../world/history';
import type { StageLevel } from '../stage-level';

const SUBJECTS = ['cluster', 'fencing', 'storage', 'hypervisor'] as const;

/** The commands whose effects only that subject draws. */
const TOOLS = {
  // Switching fencing off leaves nothing to draw.
  fencing: /\b(stonith(?!-enabled=false)|stonith_admin|fence_\w+|sbd|ipmitool)\b/,
  storage: /\b(targetcli|iscsiadm|parted|fdisk|(pv|vg|lv)create|mkfs|mount|exportfs)\b/,
  hypervisor: /\b(virsh|virt-\w+|qemu-img|nmcli|nmtui)\b/,
};

/** The overview draws the storage with the cluster. Its table is one of the details. */
export const subjectAt = (level: StageLevel, subject: StageSubject): StageSubject =>
  level === 'overview' && subject === 'storage' ? 'cluster' : subject;

/** The subjects in which there is something to see: those of the lab, and in detail those that the student has worked on. */
export function subjectsOf(
  view: PublicView,
  history: readonly HistoryEntry[],
  shown: StageSubject,
  level: StageLevel,
): StageSubject[] {
  const labSubject = view.labs.find(({ id }) => id === view.labId)?.subject;
  const basic = SUBJECTS.filter((subject) => ['cluster', shown, labSubject].includes(subject));
  if (level === 'overview') return basic.filter((subject) => subjectAt(level, subject) === subject);

  const hasStorage =
    view.disks.length > 0 ||
    Object.values(view.machines).some(({ roles }) => roles?.some((role) => role === 'target' || role === 'initiator'));
  const hasFencing = view.sites.some(
    ({ fencing }) => fencing && Object.values(fencing === 'off' ? {} : fencing).flat().length > 0,
  );
  const isPresent = { fencing: hasFencing, storage: hasStorage, hypervisor: view.isOutsideLabs };
  return SUBJECTS.filter(
    (subject) =>
      subject === 'cluster' ||
      basic.includes(subject) ||
      isPresent[subject] ||
      history.some((entry) => entry.kind === 'command.typed' && TOOLS[subject].test(entry.facts.line)),
  );
}
