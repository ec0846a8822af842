/** Writes commands for the crm shell, most of them from those of pcs. */

/** It goes before a command that only pcs has. */
export const PCS_INSTALLATION = 'apt-get install -y pcs > /dev/null && ';

/** Most patterns reach to the end of a command, so that one with further words is left as it is. */
const REWRITES: readonly (readonly [pcs: RegExp, crm: string])[] = [
  [/\bpcs status( --full)?(?=$|;| &&)/g, 'crm status'],
  [/\bpcs (resource|stonith)( status)?(?=$|;| &&)/g, 'crm status'],
  [
    /\bpcs (config|acl|alert|constraint|property|resource (op )?defaults|\w+ config)( --full)?(?=$|;| &&)/g,
    'crm configure show',
  ],
  [/\bpcs (?:resource|stonith) config (?=\w)/g, 'crm configure show '],
  [/\bpcs property set (?=\S+=\S)/g, 'crm configure property '],
  [/\bpcs resource defaults (?:update )?(?=\S+=\S)/g, 'crm configure rsc_defaults '],
  [/\bpcs constraint (?:delete|remove) /g, 'crm configure delete '],
  [/\bpcs constraint location (\S+) prefers ([\w.-]+)=(\w+)(?=$|;| &&)/g, 'crm configure location $1-on-$2 $1 $3: $2'],
  [/\bpcs (?:resource|stonith) (?:delete|remove) ([\w.-]+)(?=$|;| &&)/g, 'crm configure delete --force $1'],
  [/\bpcs (?:resource|stonith) (cleanup|refresh|clear|manage|restart)(?=( \w[\w.-]*)?(?=$|;| &&))/g, 'crm resource $1'],
  [/\bpcs (?:resource|stonith) enable ([\w.-]+)(?=$|;| &&)/g, 'crm resource start $1'],
  [/\bpcs (?:resource|stonith) disable ([\w.-]+)(?=$|;| &&)/g, 'crm resource stop $1'],
  [/\bpcs (?:resource|stonith) update (\S+) ([\w-]+)=(?=$|;| &&)/g, 'crm resource param $1 delete $2'],
  [/\bpcs (?:resource|stonith) update (\S+) ([\w-]+)=([^\s;]+)(?=$|;| &&)/g, 'crm resource param $1 set $2 $3'],
  [/\bpcs (?:resource|stonith) update (\S+) '([\w-]+)=([^']+)'(?=$|;| &&)/g, "crm resource param $1 set $2 '$3'"],
  [/\bpcs (?:resource|stonith) meta (\S+) ([\w-]+)=(?=$|;| &&)/g, 'crm resource meta $1 delete $2'],
  [/\bpcs (?:resource|stonith) meta (\S+) ([\w-]+)=([^\s;]+)(?=$|;| &&)/g, 'crm resource meta $1 set $2 $3'],
  [/\bpcs (?:resource|stonith) op add (\S+) monitor interval=(\w+)(?=$|;| &&)/g, 'crm configure monitor $1 $2'],
  [
    /\bpcs resource group add (\S+) (\S+) --(before|after) ([\w.-]+)(?=$|;| &&)/g,
    'crm configure modgroup $1 add $2 $3 $4',
  ],
  [/\bpcs resource group add (\S+) ([\w.-]+)(?=$|;| &&)/g, 'crm configure modgroup $1 add $2'],
  [/\bpcs node unstandby(?=( \w[\w.-]*)?(?=$|;| &&))/g, 'crm node online'],
  [/\bpcs cluster (start|enable)(?=$| &&)/g, 'systemctl $1 corosync pacemaker'],
];

/** A command without a counterpart stays as it is. */
export const withCrm = (command: string): string =>
  REWRITES.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), command);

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
