import { entryOf } from '../../../kernel/records';
import { profileOf } from '../../../machine/distribution/profile';
import type { HttpdBuild } from '../../../machine/distribution/types';
import { resolveHost } from '../../../network/resolve';
import type { HttpdConfig } from '../../../servers/httpd/config';
import { ConfigInputs } from '../../../servers/httpd/config-inputs';
import { underRoot } from '../../../servers/httpd/log';
import {
  loadCheckedConfig,
  nameWarning,
  reloadHttpd,
  runningMain,
  startHttpd,
  stopHttpd,
} from '../../../servers/httpd/server';
import { HttpdConfigError, readConfigFile } from '../../../servers/httpd/syntax';
import { listHosts } from '../../../servers/httpd/virtual-hosts';
import type { Process, Program } from '../../../shell/process';
import { bsd } from '../../kit/dialects';
import { exitWith, failWith } from '../../kit/errors';
import { letters, type ParsedArgs } from '../../kit/options';
import { readCommandLine } from '../../kit/program';

export const USAGE = (name: string) => `Usage: ${name} [-D name] [-d directory] [-f file]
${' '.repeat(7 + name.length)} [-C "directive"] [-c "directive"]
${' '.repeat(7 + name.length)} [-k start|restart|graceful|graceful-stop|stop]
${' '.repeat(7 + name.length)} [-v] [-V] [-h] [-l] [-L] [-t] [-T] [-S] [-X]
`;

const VERBS = ['start', 'restart', 'graceful', 'graceful-stop', 'stop'];

interface CommandLine {
  readonly defines: readonly string[];
  readonly config: string;
  readonly pidFile: string | null;
  readonly verb: string;
  readonly show: 'version' | 'build' | 'test' | 'hosts' | 'modules' | 'compiled' | null;
}

/** Options that ask for something to be shown; the last one counts. */
const SHOWS: Readonly<Record<string, CommandLine['show']>> = {
  v: 'version',
  V: 'build',
  t: 'test',
  S: 'hosts',
  M: 'modules',
  l: 'compiled',
};

/** What a call asks for; null: how it is to be called. */
function parse(given: ParsedArgs, flavour: HttpdBuild): CommandLine | null {
  const verb = given.value('k') ?? 'start';
  if (given.has('h') || given.operands.length > 0 || !VERBS.includes(verb)) return null;
  const defines = given.values('D');
  const asked = given.given.findLast(({ key }) => entryOf(SHOWS, key))?.key ?? '';
  const dumped = defines.includes('DUMP_VHOSTS') ? 'hosts' : defines.includes('DUMP_MODULES') ? 'modules' : 'test';
  const directives = [...given.values('C'), ...given.values('c')].map((text) => text.split(/\s+/));
  const path = given.value('f') ?? flavour.config;
  return {
    defines,
    config: path.startsWith('/') ? path : `${flavour.root}/${path}`,
    pidFile: directives.findLast(([name]) => name?.toLowerCase() === 'pidfile')?.[1] ?? null,
    verb,
    show: asked === 't' ? dumped : (entryOf(SHOWS, asked) ?? null),
  };
}

/** The server's program: tells of itself, tests its configuration, and starts and stops the server. */
export const httpd: Program = async (process) => {
  const flavour = profileOf(process.machine).httpd;
  const usage = USAGE(process.argv[0] ?? flavour.name);
  const given = await readCommandLine(process, {
    options: letters('C:D:E:LMSTVXc:d:e:f:hk:ltv', { harmless: 'Te', unsimulated: 'EXd', refused: 'L' }),
    dialect: { ...bsd, complaint: () => usage },
  });
  if (typeof given === 'number') return given;
  const line = parse(given, flavour);
  if (!line) {
    await process.stderr.write(usage);
    return 1;
  }
  if (line.show === 'version' || line.show === 'build') {
    const built = 'Server built:   Apr 28 2023 00:00:00\n';
    const build = `Server's Module Magic Number: 20120211:124\nArchitecture:   64-bit\nServer MPM:     event\n -D HTTPD_ROOT="${flavour.root}"\n -D SERVER_CONFIG_FILE="conf/httpd.conf"\n`;
    await process.stdout.write(`Server version: ${flavour.product}\n${built}${line.show === 'build' ? build : ''}`);
    return 0;
  }
  if (line.show === 'compiled') return exitWith(process, 'Compiled in modules:\n  core.c\n  mod_so.c\n  http_core.c\n');
  await process.sleep(30);

  // nginx takes its configuration file after -c, and its resource agent may run this program by mistake.
  const path = given.values('c').find((directive) => directive.startsWith('/'));
  if (path)
    return failWith(
      process,
      `AH00526: Syntax error in -C/-c directive:\nInvalid command '${path}', perhaps misspelled or defined by a module not included in the server configuration`,
    );

  let config: HttpdConfig;
  try {
    config = loadCheckedConfig(process.machine, line.config, line.defines);
  } catch (error) {
    if (!(error instanceof HttpdConfigError)) throw error;
    await process.stderr.write(error.text(flavour.name));
    return 1;
  }
  if (line.show !== null) return tell(process, line, config);
  return control(process, line, config, flavour);
};

function moduleList({ machine }: Process, { config, defines }: CommandLine): string {
  const lines = readConfigFile(new ConfigInputs(machine), config, {
    root: () => profileOf(machine).httpd.root,
    defines,
  });
  const builtIn = ['core', 'so', 'http'].map((name) => ` ${name}_module (static)\n`);
  const shared = lines.filter(({ name }) => name === 'loadmodule').map(({ words }) => ` ${words[0]} (shared)\n`);
  return ['Loaded Modules:\n', ...builtIn, ...new Set(shared)].join('');
}

async function tell(process: Process, line: CommandLine, config: HttpdConfig): Promise<number> {
  const warning = nameWarning(process.machine, config);
  if (line.show === 'test') {
    await process.stderr.write(`${warning}Syntax OK\n`);
    return 0;
  }
  await process.stderr.write(warning);
  if (line.show === 'modules') return exitWith(process, moduleList(process, line));
  const resolve = (name: string) => resolveHost(process.world, process.machineName, name);
  const hosts = listHosts(config, process.machine.hostname, resolve).map((row) => `${row}\n`);
  await process.stdout.write(
    `VirtualHost configuration:\n${hosts.join('')}ServerRoot: "${config.root}"\nMain DocumentRoot: "${config.host.documentRoot}"\nMain ErrorLog: "${underRoot(config, config.host.errorLog)}"\nPidFile: "${underRoot(config, config.pidFile)}"\nUser: name="${config.user}"\n`,
  );
  return 0;
}

async function control(process: Process, line: CommandLine, config: HttpdConfig, flavour: HttpdBuild): Promise<number> {
  const { name } = flavour;
  const main = runningMain(process.machine, line.pidFile ?? underRoot(config, config.pidFile));
  if (process.credentials.uid !== 0)
    return failWith(
      process,
      '(13)Permission denied: AH00072: make_sock: could not bind to address [::]:80\n(13)Permission denied: AH00072: make_sock: could not bind to address 0.0.0.0:80\nno listening sockets available, shutting down\nAH00015: Unable to open logs',
    );
  if (line.verb === 'stop' || line.verb === 'graceful-stop') {
    if (main === undefined) {
      await process.stderr.write(`${name} (no pid file) not running\n`);
      return 0;
    }
    process.transact((world, machine) => stopHttpd(world, machine, main, line.verb === 'stop' ? 'TERM' : 'WINCH'));
    await process.sleep(300);
    return 0;
  }
  if (main !== undefined) {
    if (line.verb === 'start') return exitWith(process, `${name} (pid ${main}) already running\n`);
    process.transact((world, machine) => reloadHttpd(world, machine, main, line.config));
    return 0;
  }
  if (line.verb !== 'start') await process.stderr.write(`${name} not running, trying to start\n`);
  const command = [`/usr/sbin/${name}`, ...process.argv.slice(1)].join(' ');
  const begun = process.transact((world, machine) =>
    startHttpd(world, machine, {
      command,
      config: line.config,
      defines: line.defines,
      unit: null,
      unconfined: true,
      ...(line.pidFile === null ? {} : { pidFile: line.pidFile }),
    }),
  );
  await process.stderr.write(begun.kind === 'failed' ? begun.text : begun.warning);
  return begun.kind === 'failed' ? 1 : 0;
}
