/** The commands that need the QEMU guest agent. */
import { domainName } from '../../../../machine/domain';
import { attempt } from '../libvirt/errors';
import { guestAgentError } from '../libvirt/guest-agent';
import { type Command, type Commands, mustWrite, ofDomain } from './command';

/** `api` is libvirt's name for the request, and `heading` what virsh prints above the reason. */
function askAgent(api: string, heading?: (domain: string) => string): Command {
  return ofDomain((guest, { libvirt }) => {
    const ask = () => {
      mustWrite(libvirt, api);
      throw guestAgentError(libvirt.host, guest);
    };
    return heading ? attempt(heading(domainName(guest)), ask) : ask();
  });
}

export const guestAgentCommands: Commands = {
  'domfsfreeze <domain> [[--mountpoint] <string>]...  Ask the guest agent to freeze file systems': askAgent(
    'virDomainFSFreeze',
    () => 'Unable to freeze filesystems',
  ),
  'domfsinfo <domain>  Ask the guest agent for the mounted file systems': askAgent(
    'virDomainGetFSInfo',
    () => 'Unable to get filesystem information',
  ),
  'domfsthaw <domain> [[--mountpoint] <string>]...  Ask the guest agent to thaw file systems': askAgent(
    'virDomainFSThaw',
    () => 'Unable to thaw filesystems',
  ),
  'domfstrim <domain> [--minimum <number>] [--mountpoint <string>]  Ask the guest agent to discard unused blocks':
    askAgent('virDomainFSTrim', () => 'Unable to invoke fstrim'),
  'dompmsuspend <domain> <target> [--duration <number>]  Ask the guest agent to put the guest to sleep': askAgent(
    'virDomainPMSuspendForDuration',
    (domain) => `Domain '${domain}' could not be suspended`,
  ),
  "get-user-sshkeys <domain> <user>  Ask the guest agent for a user's authorized keys": askAgent(
    'virDomainAuthorizedSSHKeysGet',
  ),
  'guestinfo <domain> [--user] [--os] [--timezone] [--hostname] [--filesystem] [--disk] [--interface]  Ask the guest agent about its system':
    askAgent('virDomainGetGuestInfo'),
  'guestvcpus <domain> [--cpulist <string>] [--enable] [--disable]  Ask the guest agent about its processors':
    askAgent('virDomainGetGuestVcpus'),
  'qemu-agent-command <domain> [--timeout <number>] [--async] [--block] [--pretty] [[--cmd] <string>]...  Send a request to the guest agent':
    askAgent('virDomainQemuAgentCommand'),
  "set-user-password <domain> <user> <password> [--encrypted]  Ask the guest agent to set a user's password":
    askAgent('virDomainSetUserPassword'),
  "set-user-sshkeys <domain> <user> [--file <string>] [--reset] [--remove]  Ask the guest agent to change a user's authorized keys":
    askAgent('virDomainAuthorizedSSHKeysSet'),
};
