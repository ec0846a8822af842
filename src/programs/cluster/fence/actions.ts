/** What each action of a fence agent does with its device. examples/power.txt shows the real agents' calls. */
import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import type { Process } from '../../../shell/process';
import type { Device, Outlet, PowerState } from './device';
import { fail } from './failures';
import { type AgentLog, FenceError } from './log';
import { Plugs } from './plugs';
import type { Settings } from './settings';

interface Session {
  readonly settings: Settings;
  readonly device: Device;
  readonly plugs: Plugs;
  readonly log: AgentLog;
}

interface Report {
  readonly lines: readonly string[];
  readonly status?: number;
}

const STATUS: Record<PowerState, Report> = {
  on: { lines: ['Status: ON'] },
  off: { lines: ['Status: OFF'], status: 2 },
};

const success = (text: string): Report => ({ lines: [`Success: ${text}`] });
const retries = ({ settings }: Session): number => Number(settings.get('retry_on') ?? 1);

/** The machine's power before the action; undefined for a kind of device that never knows it. */
async function initialState({ device, plugs }: Session): Promise<PowerState | undefined> {
  return device.state && ((await plugs.state()) ?? fail('noState'));
}

async function turnOff(session: Session): Promise<Report> {
  if ((await initialState(session)) === 'off') return success('Already OFF');
  return (await session.plugs.command('off', 1)) ? success('Powered OFF') : fail('staysOn');
}

async function turnOn(session: Session): Promise<Report> {
  if ((await initialState(session)) === 'on' && !session.device.repeatsOn) return success('Already ON');
  return (await session.plugs.command('on', 1 + retries(session))) ? success('Powered ON') : fail('staysOff');
}

/** A machine that was off for a moment is fenced, even if it doesn't come back. */
async function turnOffAndOn(session: Session): Promise<Report> {
  await turnOff(session);
  const isBack = await session.plugs.command('on', retries(session));
  if (!isBack) await session.log.say('ERROR', 'Timed out waiting to power ON\n');
  return success('Rebooted');
}

async function cycle(session: Session): Promise<Report> {
  await initialState(session);
  return (await session.plugs.command('cycle', 1 + retries(session))) ? success('Rebooted') : fail('timedOut');
}

async function listOutlets({ device, settings }: Session, columns: readonly (keyof Outlet)[]): Promise<Report> {
  if (!device.list) return { lines: ['NOTICE: List option is not working on this device yet'] };

  const rows = (await device.list()).map((outlet) => columns.map((column) => outlet[column] ?? 'UNKNOWN'));
  return { lines: rows.map((row) => row.join(settings.get('separator') ?? ',')) };
}

const ACTIONS: Record<string, (session: Session) => Promise<Report>> = {
  off: turnOff,
  on: turnOn,
  reboot: (session) => (session.settings.get('method') === 'cycle' ? cycle(session) : turnOffAndOn(session)),
  status: async ({ plugs }) => STATUS[(await plugs.state()) ?? fail('noState')],
  list: (session) => listOutlets(session, ['name', 'alias']),
  'list-status': (session) => listOutlets(session, ['name', 'alias', 'state']),
  async monitor(session) {
    await (session.device.list?.() ?? initialState(session));
    return { lines: [] };
  },
};

/** Performs the action that the settings name, and returns the agent's exit status. Throws FenceError. */
export async function performAction(
  process: Process,
  settings: Settings,
  device: Device,
  log: AgentLog,
): Promise<number> {
  const name = settings.get('action') ?? '';
  const action = entryOf(ACTIONS, name);
  if (!action) throw new FenceError(notSimulated(`The action ${name}`));

  const { lines, status = 0 } = await action({ settings, device, log, plugs: new Plugs(process, settings, device) });
  for (const line of lines) await process.stdout.write(`${line}\n`);
  return status;
}
