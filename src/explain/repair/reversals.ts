/** How to take back a command, or to bring its effect up to date. The cluster's configuration and files are compared instead. */

type Rule = readonly [pattern: RegExp, replacement: string];

const first = (rules: readonly Rule[], command: string): string | undefined => {
  const rule = rules.find(([pattern]) => pattern.test(command));
  return rule && command.replace(...rule);
};

const REVERSALS: readonly Rule[] = [
  [/^(firewall-cmd .*)--add-(.*)$/, '$1--remove-$2'],
  [/^(firewall-cmd .*)--remove-(.*)$/, '$1--add-$2'],
  [/^(iptables) -[AI] (.*)$/, '$1 -D $2'],
  [/^(systemctl|pcs cluster|pcs acl) enable\b(.*)$/, '$1 disable$2'],
  [/^(systemctl|pcs cluster|pcs acl) disable\b(.*)$/, '$1 enable$2'],
  [/^(systemctl|pcs cluster) stop\b(.*)$/, '$1 start$2'],
  [/^systemctl start (.*)$/, 'systemctl stop $1'],
  [/^systemctl mask (.*)$/, 'systemctl unmask $1'],
  [/^virsh (?:destroy|shutdown) (.*)$/, 'virsh start $1'],
  [/^mount .* (\/\S+)$/, 'umount $1'],
  [/^(?:useradd|adduser) .*?(\S+)$/, 'userdel -r $1'],
  [/^nmcli c\w* add .*con-name (\S+).*$/, 'nmcli con delete $1'],
  [/^(targetcli \/?(?:backstores\/\w+|iscsi|\S+\/acls)\/?) create (?:name=|wwn=)?(\S+).*$/, '$1 delete $2'],
  [/^(iscsiadm -m node.*) (?:--login|-l)\b(.*)$/, '$1 --logout$2'],
  [/^pcs acl (role|user|group) create (\S+).*$/, 'pcs acl $1 delete $2'],
  [/^pcs alert create .*\bid=(\S+).*$/, 'pcs alert delete $1'],
  [/^pcs resource (?:clone|promotable) (\S+).*$/, 'pcs resource unclone $1'],
  [/^pcs quorum device add .*$/, 'pcs quorum device remove'],
  [/^pcs cluster link add .*\blinknumber=(\d).*$/, 'pcs cluster link delete $1'],
  [/^pcs cluster link add .*$/, 'pcs cluster link delete 1'],
];

/** `output` is what the command printed. Two profiles may have one name, and only the UUID tells them apart. */
export function reversalOf(command: string, output = ''): string | undefined {
  const uuid = /^Connection '.*' \((\S+)\) successfully added/m.exec(output)?.[1];
  return uuid ? `nmcli con delete ${uuid}` : first(REVERSALS, command);
}

/** What names a thing, and the command that renames it. */
const RENAMINGS: readonly (readonly [RegExp, (from: string[], to: string[]) => string])[] = [
  [/^vgcreate .*?(\S+) \/dev\//, ([from], [to]) => `vgrename ${from} ${to}`],
  [/^lvcreate .*(?:-n|--name) (\S+).* (\S+)$/, ([from, group], [to]) => `lvrename ${group} ${from} ${to}`],
];

/** An account keeps its home and password. */
function accountUpdate(old: string, corrected: string): string | undefined {
  const [, oldOptions, oldName] = /^(?:useradd|adduser)(.*) (\S+)$/.exec(old) ?? [];
  const [, options, name] = /^(?:useradd|adduser)((?: -[Ggsu] \S+)+) (\S+)$/.exec(corrected) ?? [];
  if (options === undefined || name !== oldName) return undefined;
  return `usermod${oldOptions?.includes(' -G') ? options : options.replace(' -G', ' -aG')} ${name}`;
}

/** A cluster that was set up with too many nodes keeps running. */
function membersUpdate(old: string, corrected: string): string | undefined {
  const [from = [], to = []] = [old, corrected].map((command) =>
    /^pcs cluster setup (.*)/
      .exec(command)?.[1]
      ?.split(/\s+/)
      .filter((word) => !/^-|=/.test(word)),
  );
  const extra = from.filter((word) => !to.includes(word));
  const isSubset = from[0] === to[0] && extra.length > 0 && to.every((word) => from.includes(word));
  return isSubset ? `pcs cluster node remove ${extra.join(' ')}` : undefined;
}

/** Whether the corrected command only makes lasting what the old one did. Taking that back would interrupt a service. */
function makesLasting(old: string, corrected: string): boolean {
  const forNow = corrected.replace(' --permanent', '').replace(/^systemctl enable --now /, 'systemctl start ');
  return forNow !== corrected && forNow.replace(/\.service$/, '') === old.replace(/\.service$/, '');
}

/** An update that has the effect of the corrected command, where typing that would fail or destroy something. */
export function updateOf(old: string, corrected: string): string | undefined {
  for (const [pattern, rename] of RENAMINGS) {
    const [from, to] = [old, corrected].map((command) => pattern.exec(command)?.slice(1));
    if (from && to && from[0] !== to[0]) return rename(from, to);
  }
  return makesLasting(old, corrected) ? corrected : (accountUpdate(old, corrected) ?? membersUpdate(old, corrected));
}

const REPETITIONS: readonly Rule[] = [
  [/^pcs acl (user|group) create (\S+) .*$/, 'pcs acl $1 delete $2; $&'],
  [/^drbdadm up /, 'drbdadm adjust '],
  [/^systemctl (?:start|enable --now) (.*)$/, 'systemctl restart $1'],
  [/^(iscsiadm -m node.*) (--login|-l)\b(.*)$/, '$1 --logout$3; $1 $2$3'],
];

/** Commands that lose data, or add the same thing twice. */
const NOT_REPEATABLE = /\b(mkfs|wipefs|dd|mklabel|rm|create-md|destroy|reboot|fence|INSERT|answer)\b|>>|\/a\\/;

/** The form in which a command that has succeeded takes up a change that was made before it. Undefined if it mustn't run again. */
export const repetitionOf = (command: string): string | undefined =>
  NOT_REPEATABLE.test(command) ? undefined : (first(REPETITIONS, command) ?? command);

/** A command with what it needs around it. */
export const withPrerequisites = (command: string): string[] =>
  /^pcs quorum update /.test(command)
    ? ['pcs cluster stop --all', command, 'pcs cluster start --all --wait']
    : [command];
