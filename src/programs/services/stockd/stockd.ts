import { FileError, normalizePath, readFile, writeFile } from '../../../machine/files';
import { addProcess } from '../../../machine/systemd/processes';
import { beginLoading, DEFAULT_PID_FILE } from '../../../servers/stockd/server';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { optionList } from '../../kit/options';
import { program } from '../../kit/program';

const USAGE = 'Usage: stockd [--port PORT] [--data FILE] [-P PIDFILE]\n';

/** Starts the daemon and writes its pid file, so both exist when the command ends. */
function daemonize(process: Process, port: number, path: string, givenPidFile?: string): void {
  const as = process.credentials;
  const pidFile = givenPidFile && normalizePath(givenPidFile, process.cwd);

  process.transact((world, machine) => {
    const data = readFile(machine, normalizePath(path, process.cwd), as);
    const unit = machine.processes[process.pid]?.unit ?? null;
    const pid = addProcess(world, machine, { command: process.argv.join(' '), unit, uid: as.uid });

    writeFile(machine, pidFile ?? DEFAULT_PID_FILE, `${pid}\n`, { time: world.epoch + world.now, as });
    beginLoading(world, machine, pid, { port, data, ...(pidFile && { pidFile }) });
  });
}

export const stockd = program(
  {
    options: optionList('-p, --port=PORT', '-d, --data=FILE', '-P PIDFILE', '-h, --help'),
    status: 2,
    answers: { help: USAGE },
  },
  (process, given) => {
    if (given.operands.length > 0) refuse(USAGE.trimEnd(), 2);

    const port = given.value('port') ?? '8080';
    if (!/^\d+$/.test(port) || Number(port) < 1 || Number(port) > 65_535) refuse(`stockd: invalid port '${port}'`, 2);

    try {
      daemonize(process, Number(port), given.value('data') ?? '/etc/stockd/stock.csv', given.value('P'));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      refuse(`stockd: ${error.path}: ${error.text}`);
    }
    return 0;
  },
);
