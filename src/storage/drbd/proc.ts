import { writeProcDrbd } from '../../machine/modules';
import type { DrbdResource, DrbdSync } from '../../world/drbd';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { drbd8ConnectionState, isDrbd9, statesOf, suspension } from './states';

function progress({ state, total, left, rate }: DrbdSync): string {
  const done = total === 0 ? 1 : 1 - left / total;
  const bar = `${'='.repeat(Math.floor(done * 20))}>`.padEnd(21, '.');
  const seconds = Math.ceil(left / rate);
  const finish = [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((part, at) =>
    String(Math.floor(part)).padStart(at && 2, '0'),
  );
  const speed = String(rate).replace(/\B(?=(\d{3})+$)/g, ',');
  return `\t[${bar}] ${state.startsWith('Sync') ? "sync'ed" : 'verified'}:${(done * 100).toFixed(1).padStart(5)}% (${left}/${total})K\n\tfinish: ${finish.join(':')} speed: ${speed} (${speed}) K/sec\n`;
}

function minorLines(resource: DrbdResource): string {
  const { role, peer, disk, pdsk } = statesOf(resource);
  const {
    minor,
    link,
    sync,
    counters,
    options: { protocol = 'C' },
  } = resource;
  const flags = [
    suspension(resource) === 'no' ? 'r' : 's',
    false,
    sync?.pausedBy === 'peer' && 'p',
    sync?.pausedBy === 'user' && 'u',
    false,
    !resource.peer && disk === 'Inconsistent' && 's',
  ];
  return `${String(minor).padStart(2)}: cs:${drbd8ConnectionState(resource)} ro:${role}/${peer} ds:${disk}/${pdsk} ${link ? protocol : ' '} ${flags.map((flag) => flag || '-').join('')}
    ns:${counters.sent} nr:${counters.received} dw:${counters.written} dr:${counters.read} al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:${resource.disk?.meta.outOfSync ?? 0}
${sync ? progress(sync) : ''}`;
}

/** Updates /proc/drbd for DRBD 8. With DRBD 9 that file shows only the version. */
export function updateProcDrbd(world: World, machine: Machine): void {
  const resources = Object.values(machine.drbd ?? {}).sort((a, b) => a.minor - b.minor);
  if (!isDrbd9(machine)) writeProcDrbd(world, machine, resources.map(minorLines).join(''));
}
