/** `booth` and `boothd` are one program: its first word says whether it is client or daemon. */

import type { Process, Program } from '../../../shell/process';
import { attempt, exitWith, refuse } from '../../kit/errors';
import { letters, type ParsedArgs } from '../../kit/options';
import { readCommandLine } from '../../kit/program';
import { plural } from '../../kit/text';
import { absolute } from '../../system/coreutils/common';
import { BoothError, configPath, readConfig } from './boothd/config';
import { lockFile, spawnDaemon, startDaemon } from './boothd/daemon';
import { kindOf, siteId } from './boothd/member';
import { type Call, grantTicket, list, peers, revokeTicket, tell } from './client';

const USAGE = `Usage:
  booth list [options]
  booth {grant|revoke} [options] <ticket>
  booth status [options]

  list says who has each ticket, peers who was heard, status whether boothd runs here.

Options:
  -c FILE       The configuration, by path or by name (default: booth)
  -s <site>     Ask this member instead of the local one
  -F            Grant at once, even though a site doesn't answer
  -w            Wait for the result however long it takes
  -C            Wait until the grant is in the CIB
  -h            This text
`;
const HINT = "Please use '-h' for usage.\n";
const NOT_RUNNING = 7;

async function status({ process, config }: Call): Promise<number> {
  const running = process.machine.booth?.find((each) => each.config.name === config.name);
  if (!running) return NOT_RUNNING;
  const { pid, address } = running;
  await process.stdout.write(
    `booth_lockpid=${pid} booth_lockfile='${lockFile(config)}' booth_pid=${pid} booth_state=started booth_type=${kindOf(running)} booth_cfg_name='${config.name}' booth_id=${siteId(address)} booth_addr_string='${address}' booth_port=${config.port}\n`,
  );
  return 0;
}

async function daemon({ process, given, config }: Call): Promise<number> {
  if (given.has('s')) throw new BoothError('"-s" not allowed in daemon mode.');
  if (process.credentials.uid !== 0)
    throw new BoothError(`lockfile ${lockFile(config)} open error 13: Permission denied`);
  if (given.has('S')) {
    process.transact((world, machine) => startDaemon(world, machine, process.pid, config));
    await process.until(() => undefined);
  } else process.transact((world, machine) => spawnDaemon(world, machine, process.argv.join(' '), config));
  return 0;
}

const verbs = new Map(
  Object.entries({
    list,
    peers,
    status,
    daemon,
    site: daemon,
    arbitrator: daemon,
    grant: grantTicket,
    revoke: revokeTicket,
  }),
);

function checkCall(verb: string, given: ParsedArgs): void {
  const changes = verb === 'grant' || verb === 'revoke';
  if (given.has('F') && verb !== 'grant') throw new BoothError('use "-F" only for client grant');
  if (given.has('C') && verb !== 'grant') throw new BoothError('use "-C" only for grant');
  if (given.has('w') && !changes) throw new BoothError('use "-w" only for grant and revoke');
  const surplus = given.operands.slice(changes ? 1 : 0);
  if (surplus.length > 0)
    refuse(`Superfluous ${plural(surplus, 'argument')}: ${surplus[0]}${surplus.length > 1 ? '...' : ''}`);
}

async function run(process: Process): Promise<number> {
  const words = process.argv.slice(process.argv[1] === 'client' ? 2 : 1);
  const [verb = 'help'] = words;
  const isVersion = /^(-V|(--)?version)$/.test(verb);
  if (isVersion || /^(-h|(--)?help)$/.test(verb))
    return exitWith(process, isVersion ? `${process.argv[0]} 1.0\n` : USAGE);
  const work = verbs.get(verb) ?? refuse(`client operation "${verb}" is unknown`);
  const given = await readCommandLine(process, {
    options: letters('c:s:FwCShDl:', { unsimulated: 'Dl' }),
    usage: HINT,
    answers: { h: USAGE },
    argv: words,
  });
  if (typeof given === 'number') return given;
  try {
    checkCall(verb, given);
    const path = absolute(process, configPath(given.value('c')));
    const config = readConfig(process.world, process.machine, path, process.credentials);
    if (config.members.length % 2 === 0) await tell(process, 'WARN', 'Odd number of nodes is strongly recommended!');

    return await work({ process, given, config });
  } catch (error) {
    if (!(error instanceof BoothError)) throw error;
    for (const line of error.message.split('\n')) await tell(process, 'ERROR', line);
    return 1;
  }
}

export const booth: Program = (process) => attempt(process, () => run(process));
