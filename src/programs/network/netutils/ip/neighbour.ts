import { findInterface } from '../../../../network/interfaces';
import type { Process } from '../../../../shell/process';
import type { Verbs } from '../../../kit/verbs';
import { type IpCommand, IpError, jsonText, requireRoot, type Style, usage, WRONG } from './style';

/** How long an entry counts as confirmed, in ms. */
const REACHABLE_MS = 30_000;

function selected(process: Process, args: readonly string[]) {
  const at = args.indexOf('dev');
  const device = at < 0 ? undefined : args[at + 1];
  if (device !== undefined && !findInterface(process.world, process.machine, device)) {
    throw new IpError(`Cannot find device "${device}"`, WRONG);
  }
  const address = args.find((word, index) => word !== 'dev' && word !== 'all' && (at < 0 || index !== at + 1));
  return Object.entries(process.machine.network.neighbours ?? {}).filter(
    ([key, entry]) => (device === undefined || entry.device === device) && (address === undefined || key === address),
  );
}

async function show(process: Process, args: readonly string[], style: Style): Promise<number> {
  if (style.family === 'inet6') return 0;
  const entries = selected(process, args).map(([address, entry]) => {
    const fresh = process.world.now - entry.at < REACHABLE_MS;
    const state = entry.mac === null ? 'FAILED' : fresh ? 'REACHABLE' : 'STALE';
    return { address, entry, state };
  });
  if (style.json) {
    const list = entries.map(({ address, entry, state }) => ({
      dst: address,
      dev: entry.device,
      ...(entry.mac === null ? {} : { lladdr: entry.mac }),
      state: [state],
    }));
    await process.stdout.write(jsonText(style, list));
    return 0;
  }
  for (const { address, entry, state } of entries) {
    const hardware = entry.mac === null ? '' : `lladdr ${entry.mac} `;
    await process.stdout.write(`${address} dev ${entry.device} ${hardware}${state} \n`);
  }
  return 0;
}

async function flush(process: Process, args: readonly string[]): Promise<number> {
  requireRoot(process);
  const gone = new Set(selected(process, args).map(([address]) => address));
  process.transact((_world, machine) => {
    const table = machine.network.neighbours ?? {};
    for (const address of gone) delete table[address];
  });
  return 0;
}

const USAGE = `Usage: ip neigh { add | del | change | replace }
                { ADDR [ lladdr LLADDR ] [ nud STATE ] proxy ADDR }
                [ dev DEV ] [ router ] [ use ] [ managed ] [ extern_learn ]
`;

/** `ip neighbour …` */
export const neighbour: Verbs<IpCommand> = { show, list: show, flush, delete: flush, help: usage(USAGE) };
