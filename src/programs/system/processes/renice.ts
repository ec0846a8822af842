import { entryOf } from '../../../kernel/records';
import { findUser } from '../../../machine/accounts';
import type { Process, Program } from '../../../shell/process';
import type { Machine } from '../../../world/machine';
import type { ProcessRecord } from '../../../world/unit';
import { attempt, CommandError, exitWith, failWith } from '../../kit/errors';
import { ownSyntax } from '../../kit/own-syntax';

const RENICE_USAGE = `
Usage:
 renice [-n] <priority> [-p|--pid] <pid>...
 renice [-n] <priority>  -g|--pgrp <pgid>...
 renice [-n] <priority>  -u|--user <user>...

Gives processes that are already running a new nice value.

Options:
 -n, --priority <num>   from -20 (served first) to 19 (served last)
 -p, --pid              the numbers that follow are PIDs, as without an option
 -g, --pgrp             change whole process groups
 -u, --user             change everything that these users are running

 -h, --help             show these lines
 -V, --version          show which release this is

For more details see renice(1).
`;

/** What an operand names, in the words of the output. */
type Scope = 'process' | 'process group' | 'user';

const SCOPES: Readonly<Record<string, Scope>> = {
  '-p': 'process',
  '--pid': 'process',
  '-g': 'process group',
  '--pgrp': 'process group',
  '-u': 'user',
  '--user': 'user',
};

interface Selection {
  readonly label: string;
  readonly members: readonly ProcessRecord[];
}

const refusal = (text: string) => new CommandError(`renice: ${text}`, 1);

/** Finds the processes that an operand names. Process groups are not modelled, so a group is just its leader. */
function select(machine: Machine, scope: Scope, word: string): Selection {
  const number = /^\+?\d+$/.test(word) ? Number(word) : undefined;
  const id = scope === 'user' ? (findUser(machine, word)?.uid ?? number) : number;
  if (id === undefined) throw refusal(scope === 'user' ? `unknown user ${word}` : `bad ${scope} ID value: ${word}`);

  const label = `${id} (${scope} ID)`;
  const members = Object.values(machine.processes).filter(({ pid, uid }) => (scope === 'user' ? uid : pid) === id);
  if (members.length === 0) throw refusal(`failed to get priority for ${label}: No such process`);
  return { label, members };
}

async function setNice(process: Process, { label, members }: Selection, nice: number): Promise<void> {
  const caller = process.credentials.uid;
  const before = members.map((member) => member.nice ?? 0);
  const ownsAll = members.every(({ uid }) => uid === caller);
  const isAllowed = caller === 0 || (ownsAll && nice >= Math.max(...before));
  if (!isAllowed)
    throw refusal(`failed to set priority for ${label}: ${ownsAll ? 'Permission denied' : 'Operation not permitted'}`);

  process.transact((_world, machine) => {
    for (const { pid } of members) (machine.processes[pid] as ProcessRecord).nice = nice;
  });
  await process.stdout.write(`${label} old priority ${Math.min(...before)}, new priority ${nice}\n`);
}

/** Pairs each operand with the scope of the nearest option before it. */
function operandsOf(words: readonly string[]): { word: string; scope: Scope }[] {
  const scopes = words.map((word) => entryOf(SCOPES, word));
  return words.flatMap((word, at) =>
    scopes[at] ? [] : { word, scope: scopes.slice(0, at).findLast(Boolean) ?? 'process' },
  );
}

/** renice: how much a running process yields to others. */
export const renice: Program = ownSyntax(
  {
    works: '-n --priority -p --pid -g --pgrp -u --user -h --help -V --version',
  },
  async (process, words) => {
    const [priority = '', ...rest] = words.filter((word, at) => at > 0 || !['-n', '--priority'].includes(word));
    if (rest.length === 0 || !/^[-+]?\d+$/.test(priority)) {
      if (['-h', '--help'].includes(priority)) return exitWith(process, RENICE_USAGE);
      if (['-V', '--version'].includes(priority)) return exitWith(process, 'renice from util-linux 2.37.4\n');
      const problem = rest.length === 0 ? 'not enough arguments' : `invalid priority '${priority}'`;
      return failWith(process, `renice: ${problem}\nTry 'renice --help' for more information.`);
    }

    const nice = Math.max(-20, Math.min(19, Number(priority)));
    const statuses = [0];
    for (const { word, scope } of operandsOf(rest))
      statuses.push(await attempt(process, async () => setNice(process, select(process.machine, scope, word), nice)));
    return Math.max(...statuses);
  },
);
