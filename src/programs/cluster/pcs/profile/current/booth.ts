import type { Element } from '../../../../../world/xml';
import { walk } from '../../../../../xml/walk';
import { remove } from '../../booth/booth';
import { loadBooth } from '../../booth/conf';
import type { Pcs } from '../../context';
import { NoCibError, PcsError } from '../../errors';
import { error } from '../../reports';
import { idOf } from '../../resource/find';
import { command, PcsUsageError } from '../../router';
import type { CommandChanges } from '../changes';
import { around } from './change';
import { removeListed } from './resource/delete';

async function ticketStates(pcs: Pcs): Promise<Element[]> {
  return [...walk(await pcs.cib())].filter((each) => each.name === 'ticket_state');
}

async function requireTicket(pcs: Pcs, ticket: string): Promise<void> {
  if (!(await ticketStates(pcs)).some((each) => idOf(each) === ticket))
    pcs.report(error(`Unable to find ticket '${ticket}' in CIB`));
  pcs.stopOnErrors();
}

async function crmTicket(pcs: Pcs, ticket: string, ...options: string[]): Promise<void> {
  await pcs.flush();
  const { status, stdout, stderr } = await pcs.process.capture(['crm_ticket', ...options, '--ticket', ticket]);
  if (status !== 0) throw new PcsError(`${stdout}${stderr}`.trimEnd());
}

async function changeState(pcs: Pcs, ticket: string, state: 'standby' | 'active'): Promise<void> {
  pcs.note(`Changing state of ticket '${ticket}' to ${state}`);
  await crmTicket(pcs, ticket, state === 'standby' ? '--standby' : '--activate');
}

function stateCommand(state: 'standby' | 'active') {
  return command('', async (pcs, [ticket, ...rest]) => {
    if (ticket === undefined || rest.length > 0) throw new PcsUsageError();
    await requireTicket(pcs, ticket);
    await changeState(pcs, ticket, state);
  });
}

/** Tickets that booth has written to the CIB and no longer configures. Those granted by hand have no owner. */
async function leftovers(pcs: Pcs): Promise<string[]> {
  const { tickets } = loadBooth(pcs);
  const managed = (await ticketStates(pcs)).filter(({ attributes }) => attributes.owner !== undefined);
  return managed.map(idOf).filter((ticket) => !tickets.includes(ticket));
}

const cleanup = command('--name', async (pcs, args) => {
  if (args.length > 1) throw new PcsUsageError();
  for (const ticket of args) await requireTicket(pcs, ticket);
  for (const ticket of args.length > 0 ? args : await leftovers(pcs)) {
    await changeState(pcs, ticket, 'standby');
    pcs.note(`Cleaning up ticket '${ticket}' from CIB`);
    await crmTicket(pcs, ticket, '--cleanup', '--force');
  }
});

const removeBooth = command('--force --name -f', (pcs, args) => remove(pcs, args, removeListed));

/** On an arbitrator there is no CIB to find the site's address in. */
const needingSite = around((run) => async (pcs, args) => {
  try {
    return await run(pcs, args);
  } catch (failure) {
    if (!(failure instanceof NoCibError)) throw failure;
    throw new PcsError('cannot determine local site ip, please specify site parameter');
  }
});

export const boothCommands: CommandChanges = {
  'booth ticket grant': needingSite,
  'booth ticket revoke': needingSite,
  'booth delete': removeBooth,
  'booth remove': removeBooth,
  'booth ticket cleanup': cleanup,
  'booth ticket standby': stateCommand('standby'),
  'booth ticket unstandby': stateCommand('active'),
};
