/** Why a guest doesn't start, or runs and is of no use. */
import { domainNameIn, guestOn, guestState, VIRTUAL_DOMAIN } from '../../agents/facts/virtual-domain';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Cluster } from '../facts/clusters';
import type { Primitive } from '../facts/primitives';
import { problemText } from '../judge/messages';
import { failedCalls } from '../judge/roles';
import { type Cause, localCause, on } from './cause';
import { experiment } from './experiment';
import { cannotStart, type Start } from './start';

/** virsh gives the reason in the last of its error lines. */
export const virshError = (stderr = ''): string | undefined =>
  stderr
    .match(/(?<=^error: ).*/gm)
    ?.at(-1)
    ?.trim();

export function runningGuestCauses({ nodes }: Cluster, { id, type, parameters }: Primitive): Cause[] {
  if (type !== VIRTUAL_DOMAIN) return [];
  return nodes.flatMap(({ machine }) => {
    const guest = guestOn(machine, domainNameIn(machine, parameters.config));
    if (!guest || guest.migration) return [];

    const state = guestState(guest);
    if (state !== 'paused' && state !== 'failed' && state !== 'unbootable') return [];

    const name = quoteIfNeeded(guest.name);
    const text = problemText({ kind: 'guest', machine: machine.name, domain: guest.name, state });
    const commands =
      state === 'paused'
        ? { look: `virsh domstate ${name} --reason`, fix: `virsh resume ${name}` }
        : { look: `virsh console ${name}` };
    return localCause('guest-down', machine, { resource: id, ...text, ...commands });
  });
}

/** The agent's exit reason leaves out what libvirt said, so the guest is started again in a copy. */
export async function guestStartCauses(start: Start): Promise<Cause[]> {
  const { world, primitive, machine } = start;
  const { config = '' } = primitive.parameters;
  if (primitive.type !== VIRTUAL_DOMAIN || !domainNameIn(machine, config)) return [];

  const file = quoteIfNeeded(config);
  const result = await experiment(world, on(machine, `virsh create ${file}`));
  if (result?.stderr.includes('failed to connect to the hypervisor')) {
    const why = { ko: 'libvirt가 실행되고 있지 않습니다.', en: "libvirt isn't running there." };
    const fix = on(machine, `systemctl enable --now libvirtd && pcs resource cleanup ${primitive.id}`);
    return [{ ...cannotStart('no-libvirt', start, why, fix), look: on(machine, 'systemctl status libvirtd') }];
  }

  // A node may rightly lack the storage until it takes over, and a guest that runs holds the lock of its image.
  const said = virshError(result?.stderr);
  if (!said || failedCalls(machine, primitive).length === 0 || /"write" lock|already/.test(said)) return [];

  const why = { ko: `libvirt가 게스트를 거부합니다: ${said}`, en: `libvirt refuses the guest: ${said}` };
  return [{ ...cannotStart('guest-definition', start, why), look: on(machine, `cat ${file}`) }];
}
