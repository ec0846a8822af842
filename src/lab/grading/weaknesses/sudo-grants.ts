/** What sudo allows to accounts that are no particular person. Any program may start a shell, unless it is known not to. */
import { credentialsFor, listUsers } from '../../../machine/accounts';
import { rulesFor } from '../../../programs/system/accounts/sudoers';
import type { Machine } from '../../../world/machine';

/** `nobody` and its like come after the last. */
const PERSONS_UIDS = { first: 1000, last: 60_000 };
/** Stands for every user, because no rule names it. */
const ANYBODY = { user: 'any user', uid: -1, groups: [] };

const FOLDER = '(/usr)?/s?bin/';
/** Without wildcards, and without the signs that begin another part of a rule. */
const WORDS = '( +[-\\w.@/]+)*';

/** Whatever their arguments, they change nothing and show no file's contents. */
const LOOKS = new RegExp(`^${FOLDER}(true|id|whoami|uptime|df|free|ls|ps|lsblk|pvs|vgs|lvs|crm_mon)${WORDS}( +\\*)?$`);
/** The same holds for these only with the arguments that the rule names. */
const FIXED_LOOKS = new RegExp(`^${FOLDER}(systemctl (is-active|status)|pcs status|drbdadm status)${WORDS}$`);
/** A health check or an alert may need these, but not every user. */
const CONTROLS = new RegExp(`^${FOLDER}systemctl (start|stop|restart|reload)${WORDS}$`);

export interface Grant {
  /** A service account. Without one, it is every user. */
  readonly account?: string;
  /** As the rule has it. */
  readonly command: string;
}

/** The account that a command runs as makes no difference: hacluster, for one, can have the cluster run anything as root. */
const riskyCommands = (caller: Parameters<typeof rulesFor>[0]): string[] =>
  rulesFor(caller)
    .flatMap(({ commands }) => commands.split(', '))
    .map((command) => command.replace(/^(\([^)]*\)\s*)?([A-Z_]+:\s*)*/, ''))
    .filter((command) => command !== '' && !command.startsWith('!'))
    .filter((command) => !LOOKS.test(command) && !FIXED_LOOKS.test(command));

export function riskyGrants(machine: Machine): Grant[] {
  const forAll = new Set(riskyCommands({ machine, credentials: ANYBODY }));

  const forServices = listUsers(machine).flatMap(({ name, uid }) => {
    const isPerson = uid === 0 || (uid >= PERSONS_UIDS.first && uid <= PERSONS_UIDS.last);
    const credentials = !isPerson && credentialsFor(machine, name);
    if (!credentials) return [];

    const own = new Set(riskyCommands({ machine, credentials })).difference(forAll);
    return [...own].flatMap((command) => (CONTROLS.test(command) ? [] : { account: name, command }));
  });

  return [...[...forAll].map((command) => ({ command })), ...forServices];
}
