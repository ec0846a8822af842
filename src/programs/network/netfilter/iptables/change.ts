import type { FilterChain, FilterTable } from '../../../../world/packet-filter';
import { addChain, addTable, findChain, isJump, nestsTooDeep, referencesTo } from '../tables';
import { fail, IptablesError, misuse, NO_CHAIN } from './errors';
import { ruleOptions } from './format';
import type { Family, NewRule, Request } from './parse';

/** The table `filter` with its built-in chains, which is added if it isn't there. */
export function filterTable(tables: FilterTable[], family: Family): FilterTable {
  const table =
    tables.find((each) => each.family === family && each.name === 'filter') ?? addTable(tables, family, 'filter');
  for (const hook of ['input', 'forward', 'output'] as const) {
    const name = hook.toUpperCase();
    if (!findChain(table, name)) addChain(table, name, { hook, priority: 0, policy: 'accept' });
  }
  return table;
}

export function ruleNumber(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  return /^[1-9]\d*$/.test(text) ? Number(text) : misuse(`Invalid rule number \`${text}'`);
}

/** Carries out any command but the listing ones. */
export function changeTable(table: FilterTable, request: Request): void {
  const { command, chain: name, operand } = request;
  if (command === 'N') {
    if (findChain(table, name)) fail('Chain already exists.');
    addChain(table, name ?? '');
    return;
  }
  const chain = findChain(table, name);
  if (command === 'P') {
    setPolicy(chain, operand);
    return;
  }
  if (name !== undefined && !chain) fail(NO_CHAIN);
  const chosen = chain ? [chain] : table.chains;
  if (command === 'F') for (const each of chosen) each.rules = [];
  else if (command === 'X') for (const each of chosen.filter(({ base }) => chain || !base)) deleteChain(table, each);
  else if (command === 'E' && chain)
    renameChain(table, chain, operand ?? misuse('-E requires old-chain-name and new-chain-name'));
  else if (command !== 'Z' && chain)
    for (const rule of request.rules) changeRules(table, chain, command, ruleNumber(operand), rule);
}

function setPolicy(chain: FilterChain | undefined, policy: string | undefined): void {
  if (policy === undefined) misuse('-P requires a chain and a policy');
  if (!chain?.base) fail('Bad built-in chain name.');
  if (policy !== 'ACCEPT' && policy !== 'DROP') fail("Bad policy name. Run `dmesg' for more information.");
  chain.base.policy = policy === 'DROP' ? 'drop' : 'accept';
}

function deleteChain(table: FilterTable, chain: FilterChain): void {
  if (chain.rules.length > 0 || referencesTo(table, chain.name) > 0)
    throw new IptablesError(` CHAIN_DEL failed (Device or resource busy): chain ${chain.name}`, 'kernel', 4);
  table.chains = table.chains.filter((each) => each !== chain);
}

function renameChain(table: FilterTable, chain: FilterChain, name: string): void {
  if (chain.base) fail(NO_CHAIN);
  if (findChain(table, name)) fail('File exists.');
  for (const rule of table.chains.flatMap(({ rules }) => rules))
    if (isJump(rule) && rule.argument === chain.name) rule.argument = name;
  chain.name = name;
}

export function indexOfRule(chain: FilterChain, rule: NewRule): number {
  const wanted = ruleOptions(rule);
  return chain.rules.findIndex((each) => ruleOptions(each) === wanted);
}

function changeRules(
  table: FilterTable,
  chain: FilterChain,
  command: string,
  number: number | undefined,
  rule: NewRule,
): void {
  const { rules } = chain;
  const target = findChain(table, rule.argument);
  if (isJump(rule) && (!target || target.base)) misuse(`Chain '${rule.argument}' does not exist`);
  if (command === 'D' || command === 'C') {
    const at = number === undefined ? indexOfRule(chain, rule) : number - 1;
    if (at < 0) fail('Bad rule (does a matching rule exist in that chain?).');
    if (at >= rules.length) fail('Index of deletion too big.');
    if (command === 'D') rules.splice(at, 1);
    return;
  }
  if (command === 'R' && number === undefined) misuse('-R requires a rule number');
  const at = command === 'A' ? rules.length : (number ?? 1) - 1;
  if (command === 'R' && at >= rules.length) fail('Index of replacement too big.');
  if (at > rules.length) fail('Index of insertion too big.');
  rules.splice(at, command === 'R' ? 1 : 0, { ...rule, handle: ++table.lastHandle });
  if (nestsTooDeep(table, chain))
    throw new IptablesError(` RULE_APPEND failed (Too many links): rule in chain ${chain.name}`, 'kernel', 4);
}
