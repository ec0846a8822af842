import { domainName } from '../../../../machine/domain';
import type { Machine } from '../../../../world/machine';
import { domains } from '../../../virt/hypervisor/domains';
import { fenceAgent } from '../agent';
import { LOGIN_OPTIONS, OUTPUT_OPTIONS, TIMING_OPTIONS, WEB_OPTIONS } from '../common-options';
import { connectToVcenter, powerOf } from './vcenter';

const OPTIONS = [
  ...LOGIN_OPTIONS,
  ...WEB_OPTIONS,
  '-o, --action=[action]',
  '--api-path=[path]',
  '--filter=[filter]',
  ...OUTPUT_OPTIONS,
  '-C, --separator=[char]',
  '--plug-separator=[char]',
  ...TIMING_OPTIONS,
  '--retry-on=[attempts]',
  '--gnutlscli-path=[path]',
];

/** A site has one folder, host and data centre, so only names and power states tell its guests apart. */
function passesFilter(guest: Machine, filter = ''): boolean {
  const terms = [...new URLSearchParams(filter)];
  const facts = { names: domainName(guest), power_states: `POWERED_${powerOf(guest).toUpperCase()}` };

  return Object.entries(facts).every(([fact, own]) => {
    const wanted = terms.flatMap(([key, value]) => (key.startsWith(`filter.${fact}`) ? value : []));
    return wanted.length === 0 || wanted.includes(own);
  });
}

const connect = connectToVcenter({
  findGuest: (world, plug) => domains(world).find((guest) => domainName(guest) === plug),
  reusesGuest: (purpose) => purpose === 'change',
  list: (guests, settings) =>
    guests
      .filter((guest) => passesFilter(guest, settings.get('filter')))
      .map((guest) => ({ name: domainName(guest), alias: '', state: powerOf(guest) })),
});

/** The agent for VMware's REST API. */
export const fenceVmwareRest = fenceAgent(OPTIONS, connect);
