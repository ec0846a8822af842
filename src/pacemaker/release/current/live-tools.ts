import { liveTools as course } from '../course/live-tools';
import type { LiveToolFacts } from '../facts/live-tools';

const NOT_CONNECTED = 'Transport endpoint is not connected';

export const liveTools: LiveToolFacts = {
  attrdUpdater: {
    queriesAll: false,
    noName: 'Command requires --name or --pattern argument',
    unreachable: (change) =>
      change === null
        ? 'Could not connect to attribute manager: Connection refused'
        : `Could not update ${change}: Connection refused (111)`,
  },
  crmNode: {
    unreachable(command, reason, node) {
      if (command === 'remove') return [`crm_node: Could not purge node ${node} from controller: ${reason}`];
      // The questions about a single node fail without a word.
      return command === 'list' || command === 'partition'
        ? [`crm_node: Could not connect to controller: ${reason}`]
        : [];
    },
    dangerous: `crm_node: ${course.crmNode.dangerous}`,
    partition: (names) => names.join(' '),
  },
  crmadmin: {
    unreachable: (_, reason) => `error: Command failed: ${reason}`,
    noCib: [`Could not connect to the CIB: ${NOT_CONNECTED}\nerror: Command failed: ${NOT_CONNECTED}`, 102],
  },
};
