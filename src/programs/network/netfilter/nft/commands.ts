import { notSimulated } from '../../../../kernel/support';
import type { FilterChain, FilterTable } from '../../../../world/packet-filter';
import { addChain, addTable, copyTables, findChain, nestsTooDeep, referencesTo } from '../tables';
import type { Site } from '../values';
import { PRIORITIES, tableText } from './format';
import { parseRule } from './rule';
import type { Token, Tokens } from './tokens';

const MISSING = 'Could not process rule: No such file or directory';
const OTHER_OBJECTS =
  'set sets map maps element flowtable flowtables counter counters quota quotas limit limits ct meter meters hooks';

/** Runs nft's commands on a copy of the tables: they take effect together or not at all. */
export class Batch {
  tables: FilterTable[];
  hasFirewalld: boolean;
  output = '';
  readonly notes = new Set<string>();
  readonly #jumps = new Map<FilterTable, Token[]>();

  constructor(
    readonly site: Site,
    readonly tokens: Tokens,
    readonly handles: boolean,
  ) {
    const { firewall } = site.machine.network;
    this.tables = copyTables(site.machine);
    this.hasFirewalld = firewall !== null && !firewall.flushed;
  }

  run(): void {
    const { tokens } = this;
    for (tokens.skipSeparators(); tokens.current.text !== ''; tokens.skipSeparators()) {
      this.#command();
      if (tokens.current.text !== '') tokens.accept('\n', ';') ?? tokens.unexpected('newline or semicolon');
    }
    for (const [table, jumps] of this.#jumps) {
      for (const jump of jumps) {
        const chain = findChain(table, jump.text) ?? tokens.fail(jump, MISSING);
        if (nestsTooDeep(table, chain)) tokens.fail(jump, 'Could not process rule: Too many links');
      }
    }
  }

  #command(): void {
    const { tokens } = this;
    tokens.refuseUnsimulated('include define monitor describe rename reset import export get');
    const verb = tokens.accept('add', 'create', 'insert', 'replace', 'delete', 'flush', 'list') ?? 'add';
    tokens.refuseUnsimulated(OTHER_OBJECTS, `${verb} `);
    const addsRule = verb === 'add' || verb === 'insert' || verb === 'replace';
    const object =
      verb === 'list'
        ? tokens.expect('ruleset', 'tables', 'table', 'chains', 'chain')
        : verb === 'flush'
          ? tokens.expect('ruleset', 'table', 'chain')
          : verb === 'insert' || verb === 'replace'
            ? tokens.expect('rule')
            : (tokens.accept('table', 'chain', 'rule') ?? (addsRule ? 'rule' : tokens.unexpected()));
    tokens.refuseUnsimulated('arp bridge netdev', 'the family ');
    const family = tokens.accept('ip', 'ip6', 'inet');
    if (object === 'ruleset' || object === 'tables' || object === 'chains') {
      this.#everything(verb, object, family);
      return;
    }
    const name = tokens.word();
    if (family === 'inet' && name.text === 'firewalld' && this.hasFirewalld) {
      if (object !== 'table' || verb === 'list' || verb === 'add')
        tokens.fail(name, notSimulated("nft on firewalld's own table", 'firewall-cmd, or a table of your own'));
      this.hasFirewalld = false;
      return;
    }
    const known = this.tables.find((table) => table.family === (family ?? 'ip') && table.name === name.text);
    const creates = verb === 'add' || verb === 'create';
    if (object === 'table' && creates) {
      if (known && verb === 'create') tokens.fail(name, 'Could not process rule: File exists');
      const table = known ?? addTable(this.tables, family ?? 'ip', name.text);
      this.#block(() => {
        tokens.refuseUnsimulated(`${OTHER_OBJECTS} flags`);
        tokens.expect('chain');
        this.#defineChain(table, tokens.word());
      });
      return;
    }
    const chainName = object === 'table' ? null : tokens.word();
    const missing = verb === 'list' ? 'No such file or directory' : MISSING;
    const table = known ?? tokens.fail(name, missing);
    if (object === 'chain' && creates && chainName) {
      this.#defineChain(table, chainName);
      return;
    }
    const chain = chainName && (findChain(table, chainName.text) ?? tokens.fail(chainName, missing));
    const chosen = chain ? [chain] : table.chains;
    if (object === 'rule' && chain) this.#changeRule(verb, table, chain);
    else if (verb === 'list') this.#list(table, chosen);
    else if (verb === 'flush') for (const each of chosen) each.rules = [];
    else if (!chain) this.tables = this.tables.filter((each) => each !== table);
    else if (referencesTo(table, chain.name) > 0)
      tokens.fail(chainName ?? name, 'Could not process rule: Device or resource busy');
    else table.chains = table.chains.filter((each) => each !== chain);
  }

  #everything(verb: string, object: string, family: string | undefined): void {
    const chosen = this.tables.filter((table) => table.family === (family ?? table.family));
    const withFirewalld = this.hasFirewalld && (family ?? 'inet') === 'inet';
    if (verb === 'flush') {
      this.tables = this.tables.filter((table) => !chosen.includes(table));
      if (withFirewalld) this.hasFirewalld = false;
    } else if (object === 'tables') {
      if (withFirewalld) this.output += 'table inet firewalld\n';
      for (const table of chosen) this.output += `table ${table.family} ${table.name}\n`;
    } else {
      if (withFirewalld) this.notes.add(notSimulated('listing table inet firewalld', 'firewall-cmd --list-all'));
      for (const table of chosen)
        this.#list(table, object === 'chains' ? table.chains.map((chain) => ({ ...chain, rules: [] })) : table.chains);
    }
  }

  #list(table: FilterTable, chains: readonly FilterChain[]): void {
    this.output += tableText(table, chains, this.handles);
    if (chains.some(({ rules }) => rules.some(({ counter }) => counter)))
      this.notes.add(notSimulated('counting packets'));
  }

  /** Reads `{ … }`, if that comes next. */
  #block(statement: () => void): void {
    const { tokens } = this;
    if (!tokens.accept('{')) return;
    for (tokens.skipSeparators(); !tokens.accept('}'); tokens.skipSeparators()) statement();
  }

  #defineChain(table: FilterTable, name: Token): void {
    const { tokens } = this;
    const chain = findChain(table, name.text) ?? addChain(table, name.text);
    this.#block(() => {
      if (tokens.accept('type')) {
        tokens.refuseUnsimulated('nat route', 'the chain type ');
        tokens.expect('filter');
        tokens.expect('hook');
        tokens.refuseUnsimulated('ingress egress', 'the hook ');
        const hook = tokens.expect('prerouting', 'input', 'forward', 'output', 'postrouting');
        tokens.expect('priority');
        chain.base = { hook, priority: this.#priority(), policy: chain.base?.policy ?? 'accept' };
      } else if (tokens.accept('policy')) {
        const base = chain.base ?? tokens.fail(name, 'Could not process rule: Operation not supported');
        base.policy = tokens.expect('accept', 'drop');
      } else chain.rules.push(this.#rule(table));
    });
  }

  #priority(): number {
    const { tokens } = this;
    const token = tokens.word();
    if (/^-?\d+$/.test(token.text)) return Number(token.text);
    const base =
      PRIORITIES.get(token.text) ?? tokens.fail(token, `'${token.text}' is invalid priority in this context.`);
    const sign = tokens.accept('+', '-');
    if (!sign) return base;
    if (!/^\d+$/.test(tokens.current.text)) tokens.unexpected('number');
    return base + Number(sign + tokens.word().text);
  }

  #rule(table: FilterTable) {
    const jumps = this.#jumps.get(table) ?? [];
    this.#jumps.set(table, jumps);
    return parseRule(this.site, this.tokens, table, jumps);
  }

  #changeRule(verb: string, table: FilterTable, { rules }: FilterChain): void {
    const { tokens } = this;
    const by =
      verb === 'delete' || verb === 'replace' ? tokens.expect('handle') : tokens.accept('handle', 'position', 'index');
    let at = verb === 'insert' ? 0 : rules.length - 1;
    if (by) {
      const number = tokens.word();
      at = rules.findIndex(({ handle }, index) => String(by === 'index' ? index : handle) === number.text);
      if (at < 0) tokens.fail(number, MISSING);
    }
    if (verb === 'delete') rules.splice(at, 1);
    else rules.splice(verb === 'add' ? at + 1 : at, verb === 'replace' ? 1 : 0, this.#rule(table));
  }
}
