import { processIn } from '../../../../agents/ocf/signals';
import { findUser } from '../../../../machine/accounts';
import { exists, parentPath, writeFile } from '../../../../machine/files';
import { addProcess } from '../../../../machine/systemd/processes';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../scripted';
import { instanceOf } from './marker';

const SETTLE_MS = 200;

const pidFile = (run: AgentProcess) => run.parameters.pidfile || `/var/run/anything_${instanceOf(run)}.pid`;

const runningPid = (run: AgentProcess) => processIn(run.process.machine, pidFile(run))?.toString();

async function fail(run: AgentProcess, status: number, text: string): Promise<number> {
  await run.log('ERROR', text);
  return status;
}

async function validate(run: AgentProcess): Promise<number> {
  const { binfile = '', user = 'root' } = run.parameters;
  const isExecutable = binfile === '' || (await run.process.capture(['test', '-x', binfile])).status === 0;
  if (isExecutable && findUser(run.process.machine, user)) return OCF.ok;
  return fail(run, OCF.notInstalled, `binfile ${binfile} does not exist or is not executable by ${user}.`);
}

async function monitor(run: AgentProcess): Promise<number> {
  if (runningPid(run) === undefined) return exists(run.process.machine, pidFile(run)) ? OCF.error : OCF.notRunning;
  const hook = run.parameters.monitor_hook;
  return !hook || (await run.logged('sh', '-c', hook)) ? OCF.ok : OCF.error;
}

async function createDirectories(run: AgentProcess): Promise<void> {
  const { logfile, errlogfile, user = 'root' } = run.parameters;
  for (const file of [pidFile(run), logfile, errlogfile]) {
    const directory = file && parentPath(file);
    if (!directory || exists(run.process.machine, directory)) continue;

    await run.log('INFO', `Creating directory ${directory}`);
    await run.logged('mkdir', '-p', directory);
    await run.logged('chown', user, directory);
  }
}

/** ocf:heartbeat:anything: a program that stays in the foreground, watched by its process id. */
export const actions: Actions = {
  async start(run) {
    if (runningPid(run) !== undefined) return OCF.ok;
    const { binfile = '', cmdline_options: options = '', workdir, logfile, errlogfile, user = 'root' } = run.parameters;
    const notStarted = () => fail(run, OCF.error, `${instanceOf(run)}: ${binfile} could not be started`);
    await createDirectories(run);
    const hasPidFile = (await run.logged('touch', pidFile(run))) && (await run.logged('chown', user, pidFile(run)));
    if (!hasPidFile || !binfile) return notStarted();

    // The process writes its own id, because after a fork of the world it starts again under another one.
    const line = `echo $$ >"$0"; exec ${binfile} ${options} >>${logfile || '/dev/null'} ${errlogfile ? `2>>${errlogfile}` : '2>&1'}`;
    run.process.transact((world, machine) => {
      writeFile(machine, pidFile(run), '', { time: world.epoch + world.now });
      const record =
        machine.processes[addProcess(world, machine, { command: `${binfile} ${options}`, unit: 'pacemaker.service' })];
      const env = { PATH: run.process.env.PATH ?? '' };
      const cwd = workdir && exists(machine, workdir) ? workdir : (findUser(machine, user)?.home ?? '/');
      if (record)
        record.execute = { unit: 'pacemaker.service', argv: ['/bin/sh', '-c', line, pidFile(run)], env, cwd, user };
    });
    await run.process.sleep(SETTLE_MS);
    return runningPid(run) === undefined ? notStarted() : OCF.ok;
  },
  async stop(run) {
    const timeout = Number(run.parameters.CRM_meta_timeout ?? 20_000) / 1000;
    const patience = Number(run.parameters.stop_timeout) || Math.floor((timeout * 2) / 3);
    const pid = runningPid(run);
    if (pid !== undefined) {
      await run.process.capture(['kill', pid]);
      for (let waited = 0; waited < patience * 1000 && runningPid(run); waited += SETTLE_MS)
        await run.process.sleep(SETTLE_MS);
      if (runningPid(run)) await run.process.capture(['kill', '-9', pid]);
    }
    await run.logged('rm', '-f', pidFile(run));
    return OCF.ok;
  },
  monitor,
  'validate-all': validate,
};
