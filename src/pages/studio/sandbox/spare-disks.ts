import { runProbe } from '../../../lab/grading/checks';
import { inBoth } from '../../../text/translated';
import type { World } from '../../../world/world';
import { sandboxMessages } from './messages';
import type { Proposal } from './proposal';

const TAKES_DISK = /\b(pvcreate|vgcreate|vgextend|mkfs)\b/;
const LIST_BLANK = 'for disk in /dev/sd?; do test -b $disk && test -z "$(wipefs $disk)" && echo $disk; done';

async function blankDisks(machine: string, world: World): Promise<string[]> {
  return (await runProbe({ machine, run: LIST_BLANK }, world))?.stdout.split('\n').filter(Boolean) ?? [];
}

/** A guard against taking another shared disk than the solution does. */
export async function proposeSpareDisks(start: World, end: World, typed: string): Promise<Proposal[]> {
  const machine = Object.values(start.machines).find(({ iscsi }) => iscsi?.sessions.length)?.name;
  if (machine === undefined || !TAKES_DISK.test(typed)) return [];
  const before = await blankDisks(machine, start);
  const spare = (await blankDisks(machine, end)).filter((disk) => before.includes(disk));
  if (spare.length === 0) return [];

  const check = {
    probe: { machine, run: `test -z "$(wipefs ${spare.join(' ')})"` },
    otherwise: inBoth((language) => sandboxMessages[language].diskTaken),
  };
  const text = inBoth((language) => sandboxMessages[language].staysBlank(spare.join(', ')));
  return [
    { name: 'spare-disks', text, recommended: true, settling: null, checks: [], invariant: { check, guard: true } },
  ];
}
