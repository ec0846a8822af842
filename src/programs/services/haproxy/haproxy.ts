import { notSimulated } from '../../../kernel/support';
import { profileOf } from '../../../machine/distribution/profile';
import { pathFrom, readFileIfThere } from '../../../machine/files';
import { StartError, startAlone } from '../../../servers/frontend/server';
import { alert, type HaproxyConfig, isIdle } from '../../../servers/haproxy/config';
import { haproxyServer } from '../../../servers/haproxy/server';
import { configWarnings } from '../../../servers/haproxy/warnings';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { harmless, optionList, refused, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';

const versionOf = ({ machine }: Process) =>
  `HAProxy version ${profileOf(machine).haproxy.version} - https://haproxy.org/\n`;

const options = optionList(
  '-v',
  '-c',
  '-q',
  '-f FILE',
  harmless('-D'),
  harmless('-W'),
  harmless('-V'),
  unsimulated('-d'),
  unsimulated('-p FILE'),
  refused('-s MODE'),
);

const spec = (process: Process) => ({ options, answers: { v: versionOf(process) } });

function read({ world, machine }: Process, path: string): HaproxyConfig | StartError {
  try {
    return haproxyServer.read(world, machine, path);
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    return error;
  }
}

async function check(process: Process, path: string, isQuiet: boolean): Promise<number> {
  const { machine, stdout, stderr } = process;
  const found = read(process, path);
  const isParsed = !(found instanceof StartError && found.message.includes('Error(s) found'));
  const warnings = isQuiet ? [] : configWarnings(path, readFileIfThere(machine, path) ?? '', isParsed);
  for (const warning of warnings) await stderr.write(`[WARNING]  (${machine.nextPid - 1}) : config : ${warning}\n`);

  if (found instanceof StartError) refuse(found.message);
  if (warnings.length > 0) await stdout.write('Warnings were found.\n');
  if (isIdle(found)) {
    await stdout.write('Configuration file has no error but will not start (no listener) => exit(2).\n');
    return 2;
  }

  for (const what of found.unsimulated) await stderr.write(`[WARNING]  : ${notSimulated(what)}\n`);
  if (!isQuiet && !found.hasUnchecked) await stdout.write('Configuration file is valid\n');
  return 0;
}

export const haproxy = program(spec, async (process, given) => {
  const [file, second] = given.values('f');
  if (file === undefined) refuse(`${versionOf(process)}Usage : haproxy [-f <cfgfile>] [ -c ] [ -q ] [ -D ] [ -v ]`);
  if (second !== undefined) refuse(`haproxy: ${notSimulated('more than one -f')}`);
  const path = pathFrom(process.cwd, file);
  if (!given.has('c')) {
    if (process.credentials.uid !== 0) refuse(`haproxy: ${notSimulated('running as another user than root')}`);

    const found = read(process, path);
    if (!(found instanceof StartError) && isIdle(found))
      refuse(
        alert(
          process.machine,
          "[/usr/sbin/haproxy.main()] No enabled listener found (check for 'bind' directives) ! Exiting.",
        ),
      );

    const problem = process.transact((world, machine) =>
      startAlone(haproxyServer, world, machine, process.argv.join(' '), path),
    );
    if (problem !== null) refuse(problem);
    return;
  }
  return check(process, path, given.has('q'));
});
