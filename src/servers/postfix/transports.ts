/** The ways of a mail to one recipient: into a mailbox here, or by SMTP to the next machine. */

import { recover, suppress } from '../../kernel/expected-errors';
import { findGroup, findUser } from '../../machine/accounts';
import { FileError, readFile, readFileIfThere, writeFile } from '../../machine/files';
import { syslogStamp } from '../../machine/local-time';
import { logTo } from '../../machine/log';
import { inPrefix, isAddress, parseCidr } from '../../network/addresses';
import { holdsAddress } from '../../network/interfaces';
import { connect } from '../../network/reach';
import { parseHosts, resolveHost, reverseLookup } from '../../network/resolve';
import { writeOrDrop, writeOrFail } from '../../storage/full-disk';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { addressesIn, mailDate, partsOf, stamp } from './message';
import { enqueue, type Mail, masterPid, UNIT } from './queue';
import { Settings } from './settings';

/** What `newaliases` makes of /etc/aliases: only this counts. */
const ALIASES = '/etc/aliases.db';
const MOST_HOPS = 50;

/** One machine's Postfix, on a draft. */
export interface Office {
  readonly world: World;
  readonly machine: Machine;
  readonly settings: Settings;
}

export interface Outcome {
  readonly relay: string;
  /** Its first digit says whether the mail was sent (2), is deferred (4) or bounces (5). */
  readonly dsn: string;
  readonly reason: string;
}

export function log({ world, machine }: Omit<Office, 'settings'>, part: string, message: string): void {
  const [identifier, pid, time] = [`postfix/${part}`, masterPid(machine), world.epoch + world.now];
  logTo(world, machine, { identifier, pid, unit: UNIT, message });
  if (machine.units['rsyslog.service']?.active !== 'active') return;
  const line = `${syslogStamp(machine, time)} ${machine.hostname.split('.')[0]} ${identifier}[${pid}]: ${message}\n`;
  // The journal has it.
  suppress(FileError, () => writeOrDrop(machine, '/var/log/maillog', line, { time, append: true, mode: 0o600 }));
}

const domainOf = (address: string) => address.replace(/.*@/, '').toLowerCase();
const nameOf = (address: string) => address.replace(/@.*/, '').toLowerCase();

export function isLocal({ world, machine, settings }: Office, address: string): boolean {
  const domain = domainOf(address);
  return settings.list('mydestination').includes(domain) || holdsAddress(world, machine, domain.slice(1, -1));
}

/** Throws FileError. */
export function compileAliases(world: World, machine: Machine): void {
  writeFile(machine, ALIASES, readFile(machine, '/etc/aliases'), { time: world.epoch + world.now });
}

function forwardsOf(machine: Machine, name: string): string[] {
  const lines = (readFileIfThere(machine, ALIASES) ?? '').replace(/\n[ \t]+/g, ' ').split('\n');
  const alias = lines.find((line) => line.split(':')[0]?.trim().toLowerCase() === name)?.replace(/^.*?:/, '');
  const home = findUser(machine, name)?.home;
  return addressesIn(alias ?? (home && readFileIfThere(machine, `${home}/.forward`)) ?? '');
}

/** Who gets an address's mail, after aliases and .forward files. */
export function expand(office: Office, address: string, seen: readonly string[] = []): string[] {
  const name = nameOf(address);
  const forwards = isLocal(office, address) && !seen.includes(name) ? forwardsOf(office.machine, name) : [];
  if (forwards.length === 0) return [address];
  return forwards.flatMap((each) =>
    expand(office, office.settings.qualified(each.replace(/^\\/, '')), [...seen, name]),
  );
}

export function toMailbox({ world, machine, settings }: Office, { sender, text }: Mail, address: string): Outcome {
  const user = findUser(machine, nameOf(address));
  if (!user) return { relay: 'local', dsn: '5.1.1', reason: `unknown user: "${nameOf(address)}"` };
  const time = world.epoch + world.now;
  const path = `${settings.text('mail_spool_directory')}/${user.name}`;
  const entry = `From ${sender || 'MAILER-DAEMON'}  ${stamp(machine, time, '%a %b %e %H:%M:%S %Y')}
Return-Path: <${sender}>
Delivered-To: ${address}
${text.replace(/^From /gm, '>From ')}\n`;
  try {
    writeOrFail(machine, path, entry, {
      time,
      append: true,
      mode: 0o600,
      uid: user.uid,
      gid: findGroup(machine, 'mail')?.gid ?? 0,
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return {
      relay: 'local',
      dsn: '4.2.0',
      reason: `cannot update mailbox ${path} for user ${user.name}. ${error.text}`,
    };
  }
  return { relay: 'local', dsn: '2.0.0', reason: 'delivered to mailbox' };
}

/** Postfix asks the DNS and not /etc/hosts, unless it is told to; the names of a lab are in no DNS. */
function addressOf({ world, machine, settings }: Office, host: string): string | undefined {
  if (isAddress(host)) return host;
  const isInHosts = parseHosts(readFileIfThere(machine, '/etc/hosts') ?? '').some(({ names }) => names.includes(host));
  if (isInHosts && !settings.list('smtp_host_lookup').includes('native')) return undefined;
  return resolveHost(world, machine.name, host)[0];
}

const FAILURES = {
  connected: 'Connection timed out',
  timeout: 'Connection timed out',
  refused: 'Connection refused',
  'no-route': 'No route to host',
  prohibited: 'No route to host',
  'network-unreachable': 'Network is unreachable',
};

export function toNextHop(office: Office, mail: Mail, address: string): Outcome {
  const { world, machine, settings } = office;
  const relayhost = settings.text('relayhost');
  const [host = '', port = '25'] = (relayhost || domainOf(address)).replace(/[[\]]/g, '').split(':');
  const ip = addressOf(office, host);
  if (ip === undefined) {
    const reason = `Host or domain name not found. Name service error for name=${host} type=A: Host not found`;
    return { relay: 'none', dsn: relayhost ? '4.3.5' : '5.4.4', reason };
  }
  if (holdsAddress(world, machine, ip))
    return { relay: 'none', dsn: '5.4.6', reason: `mail for ${host} loops back to myself` };
  const relay = `${host}[${ip}]:${port}`;
  const way = connect(world, machine.name, ip, Number(port), 'tcp');
  const server = way.kind === 'connected' && port === '25' ? world.machines[way.machine] : undefined;
  if (way.kind !== 'connected' || !server || masterPid(server) === 0)
    return { relay: 'none', dsn: '4.4.1', reason: `connect to ${relay}: ${FAILURES[way.kind]}` };
  const reply = receive({ world, machine: server, settings: new Settings(server) }, way.source, mail, address);
  const reason = reply.startsWith('2') ? reply : `host ${host}[${ip}] said: ${reply} (in reply to RCPT TO command)`;
  return { relay, dsn: reply.slice(4, 9), reason };
}

function objection(office: Office, source: string, { text }: Mail, address: string): string | undefined {
  const { machine, settings } = office;
  if (partsOf(text).head.split(/^Received:/m).length > MOST_HOPS) return '554 5.4.0 Error: too many hops';
  if (isLocal(office, address)) {
    const isKnown = findUser(machine, nameOf(address)) || forwardsOf(machine, nameOf(address)).length > 0;
    return isKnown
      ? undefined
      : `550 5.1.1 <${address}>: Recipient address rejected: User unknown in local recipient table`;
  }
  const trusted = settings.list('mynetworks').flatMap((each) => parseCidr(each) ?? []);
  return trusted.some((each) => inPrefix(source, each.address, each.prefix))
    ? undefined
    : `454 4.7.1 <${address}>: Relay access denied`;
}

/** smtpd: gives its reply. */
function receive(office: Office, source: string, mail: Mail, address: string): string {
  const { world, machine, settings } = office;
  const client = `${reverseLookup(world, machine.name, source) ?? 'unknown'}[${source}]`;
  const refusal = objection(office, source, mail, address);
  log(office, 'smtpd', `connect from ${client}`);
  if (refusal) {
    log(office, 'smtpd', `NOQUEUE: reject: RCPT from ${client}: ${refusal}; from=<${mail.sender}> to=<${address}>`);
    return refusal;
  }
  const text = `Received: from ${client.replace('[', ' ([')})
\tby ${settings.text('myhostname')} (Postfix) with ESMTP
\tfor <${address}>; ${mailDate(machine, world.epoch + world.now)}\n${mail.text}`;
  return recover(FileError, '452 4.3.1 Insufficient system storage', () => {
    const id = enqueue(world, machine, { sender: mail.sender, recipients: [{ address }], text });
    log(office, 'smtpd', `${id}: client=${client}`);
    return `250 2.0.0 Ok: queued as ${id}`;
  });
}
