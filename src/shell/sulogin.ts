import { checkPassword } from '../machine/accounts';
import { unitDefinition } from '../machine/systemd/state';
import { isInEmergency, reloadDaemon, startUnit, stopUnit } from '../machine/units';
import type { Machine } from '../world/machine';
import type { Process, Program } from './process';

const isMounting = ({ jobs }: Machine) => jobs.some(({ unit, type }) => unit === 'local-fs.target' && type === 'start');

const NOTICE = `You are in emergency mode. After logging in, type "journalctl -xb" to view
system logs, "systemctl reboot" to reboot, "systemctl default" or "exit"
to boot into default mode.
`;

/** A login, behind what a console shows while the boot doesn't get past the file systems of fstab. */
export function afterBoot(login: Program): Program {
  return async (process) => {
    while (isMounting(process.machine) || isInEmergency(process.machine)) {
      if (isMounting(process.machine)) await awaitMounts(process);
      if (isInEmergency(process.machine)) await sulogin(process);
    }
    return login(process);
  };
}

async function awaitMounts(process: Process): Promise<void> {
  const { machine } = process;
  for (const { unit } of machine.jobs.filter((job) => job.state === 'running' && job.unit.endsWith('.mount')))
    await process.stdout.write(
      `[  *** ] A start job is running for ${unitDefinition(machine, unit).last('Mount', 'What')}\n`,
    );
  await process.until(() => (isMounting(process.machine) ? undefined : true));
  await process.sleep(SETTLING_MS);
}

/** Time for systemd to begin what follows a job. */
const SETTLING_MS = 100;

async function sulogin(process: Process): Promise<void> {
  const { stdout, stdin, tty } = process;
  await stdout.write(NOTICE);
  for (;;) {
    await stdout.write('Give root password for maintenance\n(or press Control-D to continue): ');
    tty?.setEcho(false);
    const password = await stdin.readLine();
    tty?.setEcho(true);
    await stdout.write('\n');
    if (password === null) break;
    if (checkPassword(process.machine, 'root', password)) {
      await process.run(['-bash'], { executable: '/bin/bash' });
      break;
    }
    await stdout.write('Login incorrect\n\n');
  }
  await stdout.write('Reloading system manager configuration\nStarting default target\n');
  process.transact((world, { name }) => {
    stopUnit(world, name, 'emergency.service');
    reloadDaemon(world, name);
    startUnit(world, name, 'default.target');
  });
  await process.sleep(SETTLING_MS);
}
