/** What VirtualDomain's parameters tell about its guest. The agent, the judge and the diagnosis all read this. */
import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import type { GuestOs, Qemu } from '../../world/qemu';

export const VIRTUAL_DOMAIN = 'VirtualDomain';

/** The ports on which QEMU receives a guest's memory. */
export const MIGRATION_PORTS = { first: 49152, last: 49215 };

export const MIGRATION_RANGE = `${MIGRATION_PORTS.first}-${MIGRATION_PORTS.last}/tcp`;

/** The real agent doesn't find a name that other elements follow on its line. */
export const domainNameIn = (machine: Machine, config: string | undefined): string | undefined =>
  config ? /<name>(.+)<\/name>\s*$/m.exec(readFileIfThere(machine, config) ?? '')?.[1] : undefined;

/** The agent's exit reason for values that it rejects. These parameters are checked, but their effects are not simulated. */
export function parameterMistake(
  parameters: Readonly<Record<string, string>>,
  forcesStop: boolean,
): string | undefined {
  if (forcesStop && parameters.snapshot) return "The 'force_stop' and 'snapshot' options can not be used together.";

  const name = ['migration_speed', 'migration_downtime'].find((each) => /\D/.test(entryOf(parameters, each) ?? ''));
  return name && `${name} has to be a decimal value`;
}

/** The guests that run on a node. One that is still arriving by migration executes nothing. */
export const guestsOn = ({ qemu = {} }: Machine): Qemu[] =>
  Object.values(qemu).filter(({ migration }) => migration?.role !== 'destination');

export const guestOn = (machine: Machine, domain: string | undefined): Qemu | undefined =>
  guestsOn(machine).find(({ name }) => name === domain);

export type GuestState = GuestOs['state'] | 'paused';

export const guestState = ({ isPaused, os }: Qemu): GuestState => (isPaused ? 'paused' : os.state);
