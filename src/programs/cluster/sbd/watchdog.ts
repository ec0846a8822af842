import { lookup } from '../../../machine/files';
import { expireWatchdog } from '../../../machine/power';
import { isSoftdog, WATCHDOG_PATHS } from '../../../machine/softdog';
import type { Process } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import { exitWith } from '../../kit/errors';

export interface Watchdog {
  readonly path: string;
  readonly identity: string;
  readonly driver: string;
  /** Who has it open, and can't be disturbed. */
  readonly holder: { readonly pid: number; readonly name: string } | null;
}

/** The timer of the virtual machine, by which its host resets it. */
const CARD = { identity: 'i6300ESB timer', driver: 'i6300esb' } as const;
const SOFTDOG = { identity: 'Software Watchdog', driver: 'softdog' } as const;

/** A machine's watchdogs, under each of their names. */
export function watchdogs(machine: Machine): Watchdog[] {
  const { sbd } = machine;
  const holder = sbd && !sbd.withoutWatchdog ? { pid: sbd.pid, name: 'sbd' } : null;

  return WATCHDOG_PATHS.filter((path) => lookup(machine, path)?.kind === 'character').map((path) => {
    const isSoft = isSoftdog(machine, path);
    return { path, ...(isSoft ? SOFTDOG : CARD), holder: isSoft === !!sbd?.usesSoftdog ? holder : null };
  });
}

/** `sbd query-watchdog` */
export async function queryWatchdogs(process: Process): Promise<number> {
  const found = watchdogs(process.machine);
  const rows = found.map(({ path, identity, driver, holder }, at) => {
    const who = holder ? `Busy: PID ${holder.pid} (${holder.name})` : identity;
    return `\n[${at + 1}] ${path}\nIdentity: ${who}\nDriver: ${driver}\n`;
  });
  await process.stdout.write(`\nDiscovered ${found.length} watchdog devices:\n${rows.join('')}`);
  return 0;
}

const COUNTDOWN = 15;

/** `sbd test-watchdog`: arms it and waits for the reset. */
export async function testWatchdog(process: Process, wanted: string | undefined): Promise<number> {
  const path = wanted ?? '/dev/watchdog';
  const watchdog = watchdogs(process.machine).find((each) => each.path === path);
  await process.stdout.write(
    '\nWARNING: This operation is expected to force-reboot this system\n         without following any shutdown procedures.\n\n',
  );
  if (process.stdin.isTerminal) {
    await process.stdout.write('Proceed? [NO/Proceed] ');
    if ((await process.stdin.readLine()) !== 'Proceed') return exitWith(process, 'Aborting watchdog test!!!\n', 1);
  }
  await process.stdout.write(`Initializing ${path} with a reset countdown of ${COUNTDOWN} seconds ...\n`);
  if (!watchdog || watchdog.holder) return exitWith(process, '\nFailed to initialize watchdog!!!\n', 1);
  await process.stdout.write(
    `\nNOTICE: The watchdog device is expected to reset the system\n        in ${COUNTDOWN} seconds.  If system remains active beyond that time,\n        watchdog may not be functional.\n\n`,
  );
  for (let left = COUNTDOWN; left > 0; left--) {
    await process.stdout.write(`Reset countdown ... ${left} seconds\n`);
    await process.sleep(1000);
  }
  await process.stdout.write('System expected to reset any moment ...\n');
  process.transact((world, machine) => expireWatchdog(world, machine.name));
  await process.sleep(1000 * COUNTDOWN);
  return exitWith(process, 'Error: The watchdog has not reset the system.\n', 1);
}
