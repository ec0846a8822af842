import { pathFrom, readFileIfThere } from '../../../machine/files';
import type { FilterTable } from '../../../world/packet-filter';
import { harmless, optionList } from '../../kit/options';
import { program } from '../../kit/program';
import { changeTable, filterTable } from './iptables/change';
import { fail, IptablesError } from './iptables/errors';
import { reporting, requireRoot } from './iptables/iptables';
import { checkTable, parseRequest } from './iptables/parse';
import { copyTables, findChain, storeTables } from './tables';
import type { Site } from './values';

const options = optionList('-n, --noflush', '-t, --test', harmless('-c, --counters'), harmless('-w, --wait[=SECONDS]'));

export const iptablesRestore = program({ options }, (process, given) =>
  reporting(process, async () => {
    requireRoot(process);
    const [file] = given.operands;
    const text =
      file === undefined
        ? await process.stdin.readAll()
        : (readFileIfThere(process.machine, pathFrom(process.cwd, file)) ??
          fail(`Can't open ${file}: No such file or directory`));
    const tables = copyTables(process.machine);
    const lines = text.replace(/\n$/, '').split('\n');
    let table: FilterTable | null = null;
    for (const [at, raw] of lines.entries()) {
      const line = raw.trim();
      if (line === '' || line.startsWith('#')) continue;
      try {
        if (!table && line.startsWith('*')) {
          checkTable(line.slice(1));
          if (!given.has('noflush')) filterTable(tables, 'ip').chains = [];
          table = filterTable(tables, 'ip');
        } else if (!table) fail('');
        else if (line === 'COMMIT') table = null;
        else restoreLine(process, table, line);
      } catch (error) {
        if (!(error instanceof IptablesError)) throw error;
        if (error.status === 1) fail(`line ${at + 1} failed`);
        throw new IptablesError(`${error.message}\nError occurred at line: ${at + 1}`, error.form, error.status);
      }
    }
    if (table) fail(`COMMIT expected at line ${lines.length + 1}`);
    if (!given.has('test')) process.transact((_world, machine) => storeTables(machine, tables));
  }),
);

function restoreLine(site: Site, table: FilterTable, line: string): void {
  const run = (...words: string[]) => changeTable(table, parseRequest(site, 'ip', words));
  const [, name, policy = ''] = /^:(\S+)\s+(\S+)/.exec(line) ?? [];
  if (name === undefined) {
    const words = line.replace(/^\[\d+:\d+\]/, '').match(/"(?:\\.|[^"\\])*"|\S+/g) ?? [];
    run(...words.map((word) => (word.startsWith('"') ? word.slice(1, -1).replace(/\\(.)/g, '$1') : word)));
  } else if (policy !== '-') run('-P', name, policy);
  else if (!findChain(table, name)?.base) run(findChain(table, name) ? '-F' : '-N', name);
}
