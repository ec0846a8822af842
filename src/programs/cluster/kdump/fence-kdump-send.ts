import { KDUMP_PORT } from '../../../agents/facts/needs';
import { resolveHost } from '../../../network/resolve';
import { refuse } from '../../kit/errors';
import { optionsIn } from '../../kit/options';
import { program } from '../../kit/program';
import { INTERVAL_SECONDS, sendMessage } from './message';

const USAGE = `Usage: fence_kdump_send [options] [nodes]

Options:

  -p, --ipport=PORT            The UDP port where fence_kdump listens, if not ${KDUMP_PORT}
  -c, --count=COUNT            Stop after so many reports instead of going on for ever
  -i, --interval=INTERVAL      Pause so many seconds between reports instead of ${INTERVAL_SECONDS}
  -v, --verbose                Print a line for each report
  -h, --help                   Show the help

`;

/** Sends what a capture kernel sends, to test fence_kdump without a crash. */
export const fenceKdumpSend = program(
  { options: optionsIn(USAGE), usage: USAGE, answers: { help: USAGE } },
  async (process, given) => {
    const number = (name: string, usual: number, least: number) => {
      const text = given.value(name) ?? `${usual}`;
      return /^\d+$/.test(text) && Number(text) >= least ? Number(text) : refuse(`[error]: invalid ${name} '${text}'`);
    };
    const [port, count, interval] = [
      number('ipport', KDUMP_PORT, 1),
      number('count', 0, 0),
      number('interval', INTERVAL_SECONDS, 1),
    ];
    if (given.operands.length === 0) refuse(USAGE.trimEnd());
    const addresses = given.operands.map(
      (node) =>
        resolveHost(process.world, process.machineName, node)[0] ?? refuse(`[error]: failed to get node '${node}'`),
    );
    for (let sent = 1; ; sent++) {
      for (const address of addresses) {
        process.transact((world, { name }) => sendMessage(world, name, address, port));
        if (given.has('verbose')) await process.stdout.write(`[debug]: message sent to node '${address}'\n`);
      }
      if (sent === count) return;
      await process.sleep(1000 * interval);
    }
  },
);
