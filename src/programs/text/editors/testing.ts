import { Kernel } from '../../../kernel/kernel';
import { Runtime } from '../../../kernel/runtime';
import { readFile, readFileIfThere, writeFile } from '../../../machine/files';
import type { ProgramTable } from '../../../shell/process';
import { ProcessTable } from '../../../shell/table';
import { TerminalSession } from '../../../shell/terminal';
import { TEST_EPOCH, testWorld } from '../../../shell/testing';
import { Screen } from '../../kit/screen';
import { programs as coreutils } from '../../system/coreutils/programs';

/** Somebody at a terminal of a machine that has these programs. */
export async function atTerminal(
  programs: ProgramTable,
  { columns = 80, rows = 12, files = {} as Record<string, string> } = {},
) {
  const table = { ...coreutils, ...programs };
  const runtime = new Runtime(new Kernel(testWorld(table), {}));
  const machine = () => {
    const found = runtime.world.machines.node1;
    if (!found) throw new Error('node1');
    return found;
  };
  runtime.transact((world) => {
    const node = world.machines.node1;
    for (const [path, text] of Object.entries(files)) if (node) writeFile(node, path, text, { time: TEST_EPOCH });
  });
  const processes = new ProcessTable(runtime, table);
  const open = () => {
    const screen = new Screen(columns, rows);
    const keyboardHints: string[] = [];
    const session = new TerminalSession(processes, {
      machine: 'node1',
      columns,
      rows,
      output: (data) => screen.write(data),
      offer: (offer) => offer.why === 'keyboard' && keyboardHints.push(offer.at),
    });
    const type = async (...keys: string[]) => {
      for (const key of keys) {
        session.input(key);
        await runtime.run(runtime.world.now + 200);
      }
      return screen.last;
    };
    return { screen, session, type, keyboardHints };
  };
  const first = open();
  await first.type('', "PS1='$ '\r", 'clear\r');
  return {
    ...first,
    runtime,
    open,
    machine,
    file: (path: string) => readFile(machine(), path),
    has: (path: string) => readFileIfThere(machine(), path) !== undefined,
  };
}
