import { plain } from '../../../kernel/plain';
import { MAX_JUMPS } from '../../../network/packet-filter';
import type { Machine } from '../../../world/machine';
import type { FilterChain, FilterRule, FilterTable } from '../../../world/packet-filter';

/** A copy to work on, so that a command that fails halfway changes nothing. */
export function copyTables(machine: Machine): FilterTable[] {
  return JSON.parse(JSON.stringify(plain(machine.network.tables) ?? [])) as FilterTable[];
}

export function storeTables(machine: Machine, tables: FilterTable[]): void {
  if (tables.length > 0) machine.network.tables = tables;
  else delete machine.network.tables;
}

export function addTable(tables: FilterTable[], family: FilterTable['family'], name: string): FilterTable {
  const handle = Math.max(1, ...tables.map((table) => table.handle)) + 1;
  const table = { family, name, handle, lastHandle: 0, chains: [] };
  tables.push(table);
  return table;
}

export function addChain(table: FilterTable, name: string, base?: FilterChain['base']): FilterChain {
  const chain = { name, handle: ++table.lastHandle, ...(base ? { base } : {}), rules: [] };
  table.chains.push(chain);
  return chain;
}

export const findChain = (table: FilterTable, name: string | undefined) =>
  table.chains.find((chain) => chain.name === name);

export const isJump = ({ verdict }: Pick<FilterRule, 'verdict'>) => verdict === 'jump' || verdict === 'goto';

export function referencesTo(table: FilterTable, name: string): number {
  return table.chains.flatMap(({ rules }) => rules).filter((rule) => isJump(rule) && rule.argument === name).length;
}

/** Whether jumps from a chain go round in a circle, or deeper than the kernel allows. */
export function nestsTooDeep(table: FilterTable, chain: FilterChain): boolean {
  let level = [chain];
  for (let depth = 0; depth < MAX_JUMPS && level.length > 0; depth++) {
    const names = new Set(level.flatMap(({ rules }) => rules.filter(isJump).map(({ argument }) => argument)));
    level = table.chains.filter(({ name }) => names.has(name));
  }
  return level.length > 0;
}
