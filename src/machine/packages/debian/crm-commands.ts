/** Writes commands for the crm shell, most of them from those of pcs. */

/** It goes before a command that only pcs has. */
export const PCS_INSTALLATION = 'apt-get install -y pcs > /dev/null && ';

/** `END` stands for the end of a command, so that one with further words is left as it is. */
const FORMS: readonly (readonly [pcs: string, crm: string])[] = [
  ['status( --full)?END', 'status'],
  ['(resource|stonith)( status)?END', 'status'],
  [
    String.raw`(config|acl|alert|constraint|property|resource (op )?defaults|\w+ config)( --full)?END`,
    'configure show',
  ],
  [String.raw`(?:resource|stonith) config (?=\w)`, 'configure show '],
  [String.raw`property set (?=\S+=\S)`, 'configure property '],
  [String.raw`resource defaults (?:update )?(?=\S+=\S)`, 'configure rsc_defaults '],
  ['constraint (?:delete|remove) ', 'configure delete '],
  [String.raw`constraint location (\S+) prefers ([\w.-]+)=(\w+)END`, 'configure location $1-on-$2 $1 $3: $2'],
  [String.raw`(?:resource|stonith) (?:delete|remove) ([\w.-]+)END`, 'configure delete --force $1'],
  [String.raw`(?:resource|stonith) (cleanup|refresh|clear|manage|restart)(?=( \w[\w.-]*)?END)`, 'resource $1'],
  [String.raw`(?:resource|stonith) enable ([\w.-]+)END`, 'resource start $1'],
  [String.raw`(?:resource|stonith) disable ([\w.-]+)END`, 'resource stop $1'],
  [String.raw`(?:resource|stonith) update (\S+) ([\w-]+)=END`, 'resource param $1 delete $2'],
  [String.raw`(?:resource|stonith) update (\S+) ([\w-]+)=([^\s;]+)END`, 'resource param $1 set $2 $3'],
  [String.raw`(?:resource|stonith) update (\S+) '([\w-]+)=([^']+)'END`, "resource param $1 set $2 '$3'"],
  [String.raw`(?:resource|stonith) meta (\S+) ([\w-]+)=END`, 'resource meta $1 delete $2'],
  [String.raw`(?:resource|stonith) meta (\S+) ([\w-]+)=([^\s;]+)END`, 'resource meta $1 set $2 $3'],
  [String.raw`(?:resource|stonith) op add (\S+) monitor interval=(\w+)END`, 'configure monitor $1 $2'],
  [String.raw`resource group add (\S+) (\S+) --(before|after) ([\w.-]+)END`, 'configure modgroup $1 add $2 $3 $4'],
  [String.raw`resource group add (\S+) ([\w.-]+)END`, 'configure modgroup $1 add $2'],
  [String.raw`node unstandby(?=( \w[\w.-]*)?END)`, 'node online'],
];

const END = '(?=$|;| &&)';

const REWRITES = FORMS.map(
  ([pcs, crm]) => [new RegExp(`\\bpcs ${pcs.replace('END', END)}`, 'g'), `crm ${crm}`] as const,
);

/** A command without a counterpart stays as it is. */
export const withCrm = (command: string): string =>
  REWRITES.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), command).replace(
    /\bpcs cluster (start|enable)(?=$| &&)/g,
    'systemctl $1 corosync pacemaker',
  );

const OPERATION = /^pcs (?:resource|stonith) update (\S+) op (\w+) ((?:[\w-]+=\S+ ?)+)$/;

/**
 * The commands that may do the job of one, of which the first that succeeds does. pcs updates an operation whether or not
 * it exists, and crm has a command for each case.
 */
export function crmForms(command: string): string[] {
  const [, id, action, settings] = OPERATION.exec(command) ?? [];
  if (settings === undefined) return [withCrm(command)];

  const fields = settings.split(' ').map((setting) => setting.split('='));
  const changes = fields.map(([name, value]) => `crm configure set ${id}.${action}.${name} ${value}`);
  const { interval, timeout, role } = Object.fromEntries(fields);
  const addition = `crm configure monitor ${role ? `${id}:${role}` : id} ${timeout ? `${interval}:${timeout}` : interval}`;

  return action === 'monitor' && interval ? [changes.join(' && '), addition] : [changes.join(' && ')];
}

/** A command for each statement of a script for `crm configure`. Any other command stays whole. */
export function crmStatements(command: string): string[] {
  const script = /^crm conf\w* *<<.*?\n(.*)\n/s.exec(command)?.[1]?.replace(/\s*\\\n\s*/g, ' ');
  return script?.split('\n').map((statement) => `crm configure ${statement.trim()}`) ?? [command];
}
