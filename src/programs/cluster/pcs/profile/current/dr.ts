import { siteHosts, siteTitle } from '../../dr';
import { PcsError } from '../../errors';
import { command } from '../../router';
import { askHosts, contactReport } from '../../rpc/client';
import { readKnownHosts } from '../../rpc/hosts';

/** `pcs dr status`: each site's status, from the first of its nodes that can tell it. */
export const drStatus = command('--full --hide-inactive --request-timeout', async (pcs, args) => {
  const sites = siteHosts(pcs, args);
  const argv = ['/usr/sbin/pcs', 'status', ...['--full', '--hide-inactive'].filter((name) => pcs.options.has(name))];
  let isComplete = true;
  for (const [at, { role, hosts }] of sites.entries()) {
    let status: string | undefined;
    for (const host of hosts) {
      const [answer] = await askHosts(pcs, readKnownHosts(pcs), [host], (remote) => remote.capture(argv));
      if (answer && answer.contact.kind !== 'connected') pcs.report(contactReport(host, answer.contact, true));
      if (answer?.value?.status !== 0) continue;
      status = answer.value.stdout.trim();
      break;
    }
    pcs.print(siteTitle(at, role));
    pcs.print(status ?? 'Error: Unable to get status of the cluster from any node');
    isComplete &&= status !== undefined;
  }
  if (!isComplete) throw new PcsError('Unable to get status of all sites');
});
