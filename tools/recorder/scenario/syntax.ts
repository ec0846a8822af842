// The arguments of each directive. docs/contributors/recording.md says what the directives do.

const NODE = 'node[1-6]';
const NODES = `${NODE}(?:,${NODE})*`;
const SECONDS = String.raw`\d+(?:\.\d+)?`;
/** It may become part of a file name. */
const NAME = String.raw`\w[\w.+-]*`;

const syntax = (usage: string, pattern: string) => ({
  usage,
  pattern: new RegExp(`^${pattern.replaceAll(' ', ' +')}$`),
});

/** The directives that `npm run compare` can replay. */
const REPLAYED_SYNTAX = {
  up: syntax('NODES', `(${NODES})`),
  kernels: syntax('NODES', `(${NODES})`),
  cluster: syntax('NAME NODES [OPTIONS]', `(${NAME}) (${NODES})(?: (.+))?`),
  sleep: syntax('SECONDS', `(${SECONDS})`),
  settle: syntax('NODE [SECONDS]', `(${NODE})(?: (${SECONDS}))?`),
  waitfor: syntax('NODE SECONDS COMMAND', `(${NODE}) (${SECONDS}) (.+)`),
  all: syntax('NODES COMMAND', `(${NODES}) (.+)`),
  bg: syntax('NODE$ COMMAND', `(${NODE})[$] (.+)`),
  poll: syntax('INTERVAL SECONDS NODES COMMAND', `(${SECONDS}) (${SECONDS}) (${NODES}) (.+)`),
  poweroff: syntax('NODES', `(${NODES})`),
  boot: syntax('NODES', `(${NODES})`),
  partition: syntax('[eth0:|both:]NODES|NODES', `(?:(eth0|both):)?(${NODES}(?:[|]${NODES})+)`),
  oneway: syntax('NODE NODE [0|1]', `(${NODE}) (${NODE})(?: ([01]))?`),
  heal: syntax('', ''),
  link: syntax('NODE 0|1 up|down', `(${NODE}) ([01]) (up|down)`),
  fault: syntax('NODE COMMAND', `(${NODE}) (.+)`),
  fencefail: syntax('PLUG…|all|list|none', '(none|(?:(?:all|list|(?:node|ilo|outlet)[1-5])(?: |$))+)'),
  since: syntax('[TEXT]', '(.*)'),
  journal: syntax('TAG NODES [SECONDS]', `(${NAME}) (${NODES})(?: (${SECONDS}))?`),
  snap: syntax('TAG NODE', `(${NAME}) (${NODE})`),
  save: syntax('FILE NODE COMMAND', `(${NAME}) (${NODE}) (.+)`),
};

/** The directives of scenarios that start with `!nodes`. */
export const RACK_SYNTAX = {
  nodes: syntax('NODES', `(${NODES})`),
  begin: syntax('', ''),
  say: syntax('NODE COMMAND', `(${NODE}) (.+)`),
  observe: syntax('NAME', '(.+)'),
  mains: syntax('NODE on|off', `(${NODE}) (on|off)`),
  silence: syntax('BMC', '(bmc[1-5])'),
  unsilence: syntax('BMC', '(bmc[1-5])'),
  lag: syntax('SECONDS', `(${SECONDS})`),
};

/** The other directives for playing labs, which work after any start. */
const LAB_SYNTAX = {
  require: syntax('NODE COMMAND', `(${NODE}) (.+)`),
  rest: syntax('NODES SECONDS', `(${NODES}) (${SECONDS})`),
  checkpoint: syntax('NAME NODES COMMAND', `(${NAME}) (${NODES}) (.+)`),
  freeze: syntax('NODE', `(${NODE})`),
  thaw: syntax('NODE', `(${NODE})`),
  drop: syntax('MATCH', '(.+)'),
  repair: syntax('', ''),
  rack: syntax('', ''),
};

const weakLink = (usage: string, amount: string) =>
  syntax(`NODE NODES ${usage} [oneway] [0|1]`, `(${NODE}) (${NODES}) ${amount}(?: (oneway))?(?: ([01]))?`);

/** The directives for the table of symptoms, whose sheets inject the simulator's fault themselves. */
const WEAK_LINK_SYNTAX = {
  loss: weakLink('PERCENT', String.raw`(\d+)`),
  delay: weakLink('MILLISECONDS', String.raw`(\d+)`),
  flap: weakLink('DOWN UP', `(${SECONDS}) (${SECONDS})`),
};

export const SYNTAX = { ...REPLAYED_SYNTAX, ...RACK_SYNTAX, ...LAB_SYNTAX, ...WEAK_LINK_SYNTAX };

export type DirectiveName = keyof typeof SYNTAX;

export const isDirective = (name: string): name is DirectiveName => Object.hasOwn(SYNTAX, name);

export const isNode = (name: string): boolean => new RegExp(`^${NODE}$`).test(name);
