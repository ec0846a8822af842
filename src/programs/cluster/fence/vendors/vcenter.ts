/** A fence agent's session with the site's vCenter. test/recordings/fence-devices shows what the real agents print. */
import type { Process } from '../../../../shell/process';
import type { Machine } from '../../../../world/machine';
import { openConnection, resolve } from '../../../network/netutils/client';
import { domains, isOn } from '../../../virt/hypervisor/domains';
import { switchGuest } from '../../../virt/hypervisor/guest-power';
import type { Connect } from '../agent';
import type { Outlet, PowerState } from '../device';
import { fail } from '../failures';
import { type Settings, seconds } from '../settings';
import { noticeNoDevice } from './unreachable';
import { type GuestFinder, type LoginRefusal, loginRefusal, vcenterAttempt } from './vcenter-attempt';

export type Failure = LoginRefusal | 'refused' | 'unreachable';

type Purpose = 'state' | 'change';

/** How the agents for REST and SOAP differ. */
interface Api {
  readonly findGuest: GuestFinder;
  /** Whether the agent takes the guest that it found last for this plug. With several plugs, that is the wrong one. */
  readonly reusesGuest: (purpose: Purpose, plug: string) => boolean;
  readonly list: (guests: readonly Machine[], settings: Settings) => Outlet[];
  /** What the agent says before its usual message, when it gets no session. */
  readonly explain?: (failure: Failure, settings: Settings) => string | undefined;
}

const REQUEST_MS = 200;

export const powerOf = (guest: Machine): PowerState => (isOn(guest) ? 'on' : 'off');

async function request(process: Process, settings: Settings): Promise<Failure | undefined> {
  const found = await resolve(process, settings.get('ip') ?? '');
  const address = found.kind === 'found' ? found.addresses[0] : undefined;
  if (address === undefined) return 'unreachable';

  const patience = 1000 * seconds(settings, 'shell_timeout') || undefined;
  const { kind } = await openConnection(process, address, Number(settings.get('ipport')), 'tcp', patience);
  if (kind === 'refused') return 'refused';

  const { vcenter } = process.world;
  if (kind !== 'connected' || vcenter?.address !== address) return 'unreachable';

  await process.sleep(REQUEST_MS);
  return loginRefusal(vcenter, settings);
}

export const connectToVcenter =
  (api: Api): Connect =>
  async (process, settings, _facts, log) => {
    if (!process.world.vcenter) noticeNoDevice(process, 'a vCenter', 'vcenter');
    process.announce(vcenterAttempt(settings, api.findGuest));

    const failure = await request(process, settings);
    const explanation = failure && api.explain?.(failure, settings);
    if (explanation) await log.say('ERROR', explanation);
    if (failure) fail('login');

    const inventory = async () => ((await request(process, settings)) ? fail('noState') : process.world);

    let lastPlug: string | undefined;
    const guestAt = async (plug: string, purpose: Purpose) => {
      if (lastPlug === undefined || !api.reusesGuest(purpose, plug)) lastPlug = plug;
      return api.findGuest(await inventory(), lastPlug) ?? fail('noState');
    };

    return {
      list: async () => api.list(domains(await inventory()), settings),
      state: async (plug) => powerOf(await guestAt(plug, 'state')),
      change: async (plug, to) => switchGuest(process, await guestAt(plug, 'change'), to),
    };
  };
