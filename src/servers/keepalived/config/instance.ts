/** The `vrrp_instance` block. */
import { broadcastOf, isIpv4, isIpv6 } from '../../../network/addresses';
import type { VrrpConfig } from '../../../world/keepalived';
import { notifyKeywords } from './commands';
import { type Context, requireDevice } from './context';
import { INSTANCE } from './keywords';
import type { Keywords, Parser } from './parser';
import { trackKeywords } from './tracks';

/** The priority of the router whose own address is the virtual one. */
export const OWNER_PRIORITY = 255;
const PASSWORD_LENGTH = 8;

/** Settings whose effect depends on the rest of the file. */
interface Choices {
  isStrict?: boolean;
  accepts?: boolean;
  isUnicast?: boolean;
}

export function readInstance(context: Context): void {
  const { parser, instances } = context;
  const name = parser.value();
  if (instances.some((other) => other.name === name)) {
    parser.report(`vrrp instance ${name} already defined`);
    parser.skipBlock();
    return;
  }
  const config: VrrpConfig = {
    name,
    device: '',
    routerId: 0,
    version: 0,
    priority: 100,
    startsAsMaster: false,
    intervalMs: 1000,
    preempts: true,
    preemptDelayMs: 0,
    password: null,
    source: null,
    peers: [],
    multicastGroup: '',
    accepts: true,
    tracksDevice: true,
    addresses: [],
    tracks: [],
    notify: [],
  };
  const choices: Choices = {};
  const keywords = {
    ...electionKeywords(parser, config),
    ...networkKeywords(context, config, choices),
    ...trackKeywords(context, name, config.tracks),
    ...notifyKeywords(context, config.notify),
  };
  parser.block(keywords, INSTANCE);
  instances.push(config);
  context.deferred.push(() => {
    applyGlobals(context, config, choices);
    validate(context, config, choices);
  });
}

function electionKeywords(parser: Parser, config: VrrpConfig): Keywords {
  const tag = `(${config.name})`;
  return {
    state() {
      config.startsAsMaster = parser.value() === 'MASTER';
      if (!config.startsAsMaster && parser.value() !== 'BACKUP')
        parser.report(`${tag} unknown state '${parser.value()}', defaulting to BACKUP`);
    },
    virtual_router_id() {
      config.routerId =
        parser.number(1, 255, `${tag}: VRID '${parser.value()}' not valid - must be between 1 & 255`) ?? 0;
    },
    priority() {
      config.priority =
        parser.number(1, 255, `${tag} Priority not valid! must be between 1 & 255. Using default 100`) ?? 100;
    },
    advert_int() {
      const complaint = `${tag} Advert interval (${parser.value()}) not valid! Must be > 0 - ignoring`;
      config.intervalMs = Math.round((parser.decimal(0.01, 255, complaint) ?? 1) * 1000);
    },
    preempt_delay() {
      config.preemptDelayMs = Math.round(
        (parser.decimal(0, 1000, `${tag} Preempt_delay not valid! must be between 0-1000`) ?? 0) * 1000,
      );
    },
    preempt: () => (config.preempts = true),
    nopreempt: () => (config.preempts = false),
    version: () => (config.version = parser.number(2, 3, `${tag}: Version must be either 2 or 3`) ?? 0),
    authentication: () => (config.password = readPassword(parser, tag)),
  };
}

function readPassword(parser: Parser, tag: string): string | null {
  let type = '';
  let password: string | null = null;
  parser.block({
    auth_type() {
      type = parser.value();
      if (type === 'AH') parser.unsimulated.add('auth_type AH');
      else if (type !== 'PASS') parser.report(`${tag} unknown authentication type '${type}'`);
    },
    auth_pass() {
      password = parser.value().slice(0, PASSWORD_LENGTH);
      if (password !== parser.value()) parser.report(`Truncating auth_pass to ${PASSWORD_LENGTH} characters`);
    },
  });
  return ['PASS', 'AH'].includes(type) ? password : null;
}

function networkKeywords(context: Context, config: VrrpConfig, choices: Choices): Keywords {
  const { parser } = context;
  const addressAt = (at: number, what: string) => {
    const address = parser.value(at);
    if (isIpv4(address)) return [address];
    if (isIpv6(address)) parser.unsimulated.add('IPv6');
    else
      parser.report(
        `Configuration error: VRRP instance[${config.name}] malformed ${what} address[${address}]. Skipping...`,
      );
    return [];
  };
  const readSource = () => (config.source = addressAt(1, 'src')[0] ?? null);
  return {
    interface() {
      config.device = parser.value();
      requireDevice(
        context,
        config.device,
        `WARNING - interface ${config.device} for vrrp_instance ${config.name} doesn't exist`,
      );
    },
    unicast_peer() {
      choices.isUnicast = true;
      parser.list(() => config.peers.push(...addressAt(0, 'unicast peer')));
    },
    unicast_src_ip() {
      choices.isUnicast = true;
      readSource();
    },
    mcast_src_ip: readSource,
    virtual_ipaddress: () => parser.list(() => readAddress(context, config, true)),
    virtual_ipaddress_excluded: () => parser.list(() => readAddress(context, config, false)),
    dont_track_primary: () => (config.tracksDevice = false),
    accept: () => (choices.accepts = true),
    no_accept: () => (choices.accepts = false),
    strict_mode: () => (choices.isStrict = !/^(off|false|no)$/.test(parser.words[1] ?? '')),
  };
}

function readAddress(context: Context, config: VrrpConfig, isAdvertised: boolean): void {
  const { parser } = context;
  const text = parser.value(0);
  const [address = '', length = '32'] = text.split('/');
  if (!isIpv4(address)) {
    if (isIpv6(address)) parser.unsimulated.add('IPv6');
    else parser.report(`VRRP parsed invalid IP ${text}. skipping IP...`);
    return;
  }
  const option = (name: string) => (parser.words.includes(name) ? parser.value(parser.words.indexOf(name) + 1) : null);
  const prefix =
    parser.number(0, 32, `Invalid address prefix len ${length} for address ${text} - using 32`, length) ?? 32;
  const device = option('dev') ?? '';
  if (device) requireDevice(context, device, `WARNING - interface ${device} for ip address ${address} doesn't exist`);
  const given = option('brd') ?? option('broadcast');
  const broadcast = given === null || isIpv4(given) ? given : broadcastOf(address, prefix);
  config.addresses.push({ address, prefix, device, label: option('label'), broadcast, isAdvertised });
}

function applyGlobals(context: Context, config: VrrpConfig, choices: Choices): void {
  const { parser } = context;
  const isStrict = choices.isStrict ?? context.isStrict;
  const isOwner = config.priority === OWNER_PRIORITY;
  config.version ||= context.version;
  config.multicastGroup = context.multicastGroup;
  config.accepts = isOwner || (choices.accepts ?? !isStrict);
  for (const address of config.addresses) address.device ||= config.device;
  if (isStrict && config.startsAsMaster && !isOwner) {
    parser.report(`(${config.name}) State MASTER must match being address owner`);
    config.startsAsMaster = false;
  }
  if (config.password !== null && (isStrict || config.version === 3)) {
    parser.report(
      `(${config.name}) ${isStrict ? 'Strict mode' : 'VRRP version 3'} does not support authentication. Ignoring.`,
    );
    config.password = null;
  }
  if (config.version === 2 && config.intervalMs % 1000 !== 0) {
    parser.report(
      `(${config.name}) VRRPv2 advertisement interval ${(config.intervalMs / 1000).toFixed(6)}s must be an integer. rounding`,
    );
    config.intervalMs = Math.max(1, Math.round(config.intervalMs / 1000)) * 1000;
  }
}

function validate({ parser, instances }: Context, config: VrrpConfig, { isUnicast }: Choices): void {
  const { name, device, routerId, peers } = config;
  if (!device && peers.length > 0) parser.unsimulated.add('vrrp_instance without interface');
  if (!device) parser.report(`(${name}) Unknown interface!`, 'fatal');
  if (routerId === 0) parser.report(`(${name}) the virtual router id must be set`, 'fatal');
  // keepalived says so twice.
  if (config.addresses.length === 0)
    for (let times = 0; times < 2; times++) parser.report(`(${name}) No VIP specified; at least one is sensible`);
  if (isUnicast && peers.length === 0)
    parser.report(
      `(${name}) A unicast keyword has been specified without any unicast peers. Defaulting to multicast. This usage is deprecated - please update your configuration.`,
    );
  if (config.startsAsMaster && (!config.preempts || config.preemptDelayMs > 0)) {
    parser.report(
      `(${name}) Warning - ${config.preempts ? 'preempt delay' : 'nopreempt'} will not work with initial state MASTER - clearing`,
    );
    config.startsAsMaster = false;
  }
  const first = instances.find((other) => other.device === device && other.routerId === routerId);
  if (first && first !== config && routerId > 0)
    parser.report(`${first.name} and ${name} both use VRID ${routerId} with IPv4 on interface ${device}`, 'fatal');
}
