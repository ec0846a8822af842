/** The commands that give a machine's fact other values, for the facts that a command or two can set. */
import type { Effect } from '../../lab/effects';
import { quoteIfNeeded } from '../../shell/bash/quote';

/** `names` are the parts of the key that its pattern captures, quoted for the shell. */
type Update = (effect: Effect, ...names: string[]) => string[];

const service: Update = ({ now, boot, was }, name) => {
  const start = now === was.now ? [] : [`systemctl ${now ? 'start' : 'stop'} ${name}`];
  if (boot === undefined || boot === was.boot) return start;

  const enable = `systemctl ${boot ? 'enable' : 'disable'}`;
  return start.length > 0 && now === boot ? [`${enable} --now ${name}`] : [`${enable} ${name}`, ...start];
};

const PROTOCOLS = ['vrrp', 'igmp', 'icmp', 'ah', 'esp', 'gre'];

const firewall: Update = ({ now, boot, was }, item, zone) => {
  const named = PROTOCOLS.includes(item) || /^\d+$/.test(item) ? 'protocol' : 'service';
  const kind = /^[\d-]+\/[a-z]+$/.test(item) ? 'port' : named;
  const rule = (isOpen: unknown) => `${zone ? `--zone=${zone} ` : ''}--${isOpen ? 'add' : 'remove'}-${kind}=${item}`;
  // A reload would discard the other rules that aren't saved.
  return [
    ...(now === was.now ? [] : [`firewall-cmd ${rule(now)}`]),
    ...(boot === undefined || boot === was.boot ? [] : [`firewall-cmd --permanent ${rule(boot)}`]),
  ];
};

const profile: Update = ({ now, was }, name) =>
  was.now === `${now} autoconnect=no` ? [`nmcli con mod ${name} connection.autoconnect yes`] : [];

/** For a fact that has a text before and after. */
const setting =
  (command: (value: string, name: string) => string): Update =>
  ({ now, was }, name = '') =>
    typeof now === 'string' && was.now !== false ? [command(quoteIfNeeded(now), name)] : [];

const UPDATES: readonly (readonly [key: RegExp, update: Update])[] = [
  [/^hostname$/, setting((name) => `hostnamectl set-hostname ${name}`)],
  [/^service (\S+) masked$/, ({ now }, name) => (now ? [] : [`systemctl unmask ${name}`])],
  [/^service (\S+) running$/, service],
  [/^service (\S+) enabled$/, ({ now }, name) => [`systemctl ${now ? 'enable' : 'disable'} ${name}`]],
  [/^firewall (\S+)(?: in (\S+))?$/, firewall],
  [/^profile (\S+)$/, profile],
  [/^zone default$/, setting((zone) => `firewall-cmd --set-default-zone=${zone}`)],
  [/^user (\S+) in (\S+)$/, ({ now }, user, group) => (now ? [`usermod -aG ${group} ${user}`] : [])],
  [/^file (\S+) mode$/, setting((mode, path) => `chmod ${mode} ${path}`)],
  [/^file (\S+) owner$/, setting((owner, path) => `chown ${owner} ${path}`)],
  [/^file (\S+) group$/, setting((group, path) => `chgrp ${group} ${path}`)],
  [/^selinux boolean (\S+)$/, ({ now }, name) => [`setsebool -P ${name} ${now && now !== 'off' ? 'on' : 'off'}`]],
  [/^(?:target|backstore) /, ({ now, boot, was }) => (now === was.now && boot === now ? ['targetcli saveconfig'] : [])],
];

/** Empty if no command is known to have this effect. */
export function factUpdate(effect: Effect): string[] {
  for (const [pattern, update] of UPDATES) {
    const names = pattern.exec(effect.key)?.slice(1);
    if (names) return update(effect, ...names.map((name) => name && quoteIfNeeded(name)));
  }
  return [];
}

/** The change in the other direction. */
export const reversed = ({ was, now, boot, ...fact }: Effect): Effect => ({
  ...fact,
  now: was.now,
  boot: was.boot,
  was: { now, boot },
});

/** Removes the disk images that a line has made. Made again over its old file, a disk would keep its size. */
export const imageRemovals = (effects: readonly Effect[]): string[] =>
  effects.flatMap(({ key, was }) => {
    const path = was.now === false ? /^file (\S+) size$/.exec(key)?.[1] : undefined;
    return path === undefined ? [] : `rm -f ${quoteIfNeeded(path)}`;
  });
