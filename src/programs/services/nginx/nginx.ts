import { entryOf } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { profileOf } from '../../../machine/distribution/profile';
import { normalizePath, readFileIfThere } from '../../../machine/files';
import { SIGNAL_NUMBERS } from '../../../machine/systemd/exits';
import { killProcess } from '../../../machine/units';
import { isForeignAddress } from '../../../network/sockets';
import { StartError, startAlone } from '../../../servers/frontend/server';
import { nginxServer } from '../../../servers/nginx/server';
import { addWorker } from '../../../servers/nginx/workers';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionList, refused, unsimulated } from '../../kit/options';
import { program, warn } from '../../kit/program';

const SIGNALS = new Map(Object.entries({ stop: 'TERM', quit: 'QUIT', reload: 'HUP', reopen: 'USR1' }));

const options = optionList(
  '-h',
  '-v',
  '-t',
  '-q',
  '-c FILE',
  '-s SIGNAL',
  refused('-V', '-T'),
  '-g DIRECTIVES',
  refused('-p PREFIX'),
  unsimulated('-e FILE'),
);

/** A test binds too. It overlooks a port that is taken, but not an address that the machine lacks. Throws StartError. */
function checkAddresses({ world, machine }: Process, config: ReturnType<typeof nginxServer.read>, path: string): void {
  const foreign = config.listen.find(({ address }) => isForeignAddress(world, machine, address));
  if (!foreign) return;
  throw new StartError(
    `nginx: the configuration file ${path} syntax is ok\n${nginxServer.bindError(config, foreign, 99)}`,
  );
}

export const nginx = program(
  { options, answers: { h: 'Usage: nginx [-hvtq] [-s stop|quit|reopen|reload] [-c filename]\n' } },
  async (process, given) => {
    if (given.has('v')) return process.stderr.write(`nginx version: ${profileOf(process.machine).nginx.product}\n`);
    // Debian's unit passes these defaults.
    if (given.value('g')?.replace(/(daemon|master_process) on; */g, '')) await warn(process, notSimulated('option -g'));

    const path = normalizePath(given.value('c') ?? nginxServer.defaultPath, '/usr/share/nginx');
    let pidFile: string;
    try {
      const config = nginxServer.read(process.world, process.machine, path);
      pidFile = config.pidFile ?? '';
      if (given.has('t'))
        for (const what of config.unsimulated) await process.stderr.write(`nginx: [warn] ${notSimulated(what)}\n`);
      if (given.has('t')) checkAddresses(process, config, path);
    } catch (error) {
      if (!(error instanceof StartError)) throw error;
      refuse(error.message + (given.has('t') ? `\nnginx: configuration file ${path} test failed` : ''));
    }
    if (given.has('t')) {
      if (!given.has('q'))
        await process.stderr.write(
          `nginx: the configuration file ${path} syntax is ok\nnginx: configuration file ${path} test is successful\n`,
        );
      return;
    }
    if (process.credentials.uid !== 0)
      refuse('nginx: [emerg] open() "/var/log/nginx/error.log" failed (13: Permission denied)');
    const verb = given.value('s');
    if (verb === undefined) {
      const command = `nginx: master process ${process.argv.join(' ')}`;
      const problem = process.transact((world, machine) => {
        const master = machine.nextPid;
        const failure = startAlone(nginxServer, world, machine, command, path);
        if (failure === null) addWorker(world, machine, master);
        return failure;
      });
      if (problem !== null) refuse(problem);
      return;
    }
    const signal = SIGNALS.get(verb) ?? refuse(`nginx: invalid option: "-s ${verb}"`);
    const pid = Number(
      readFileIfThere(process.machine, pidFile) ??
        refuse(`nginx: [error] open() "${pidFile}" failed (2: No such file or directory)`),
    );
    if (!process.transact((world, machine) => killProcess(world, machine.name, pid, signal)))
      refuse(`nginx: [alert] kill(${pid}, ${entryOf(SIGNAL_NUMBERS, signal)}) failed (3: No such process)`);
  },
);
