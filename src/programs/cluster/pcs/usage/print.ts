import { entryOf } from '../../../../kernel/records';
import { wrap } from '../../../kit/wrap';
import type { UsageEntry, UsageScreen, UsageScreens } from './types';

/** The screen of `pcs` itself. */
const MAIN = `
Usage: pcs [-f file] [-h] [commands]...
Set up and run a Pacemaker and Corosync cluster.

Options:
    -h, --help         Show how a command is used.
    -f file            Work on a CIB saved in file and leave the live cluster
                       alone. Commands that change the CIB change the file; some
                       only read it.
    --debug            Trace the programs that pcs runs and its requests to
                       other nodes.
    --version          Show the version of pcs. With --full, list what this
                       version can do.
    --request-timeout  How many seconds to wait for another node to answer (60
                       unless given).
    --force            Go ahead where pcs would refuse. What that skips differs
                       from command to command, so be sure of what you do.

Commands:
    cluster     Create, start and stop the cluster; add and remove nodes.
    resource    The services that the cluster runs.
    stonith     Fence devices and fencing levels.
    constraint  Where resources run, with what, and in which order.
    property    Settings that apply to the whole cluster.
    acl         Who may read or change which parts of the CIB.
    qdevice     The quorum device server on this host.
    quorum      Votes, quorum options and the cluster's quorum device.
    booth       Tickets shared between the clusters of several sites.
    status      What the cluster is doing now.
    config      Show, back up and restore the whole configuration.
    pcsd        The daemon through which pcs reaches other nodes.
    host        Authenticate to hosts, or forget them.
    node        Standby, maintenance and attributes of nodes.
    alert       Scripts that are run when something happens in the cluster.
    client      Authenticate this user to the local pcsd.
    dr          A second cluster as a recovery site.
    tag         Names for sets of resources.

`;

const WIDTH = 80;

function entryText([synopsis, explanation]: UsageEntry): string {
  const head = synopsis.map((line) => `    ${line}`);
  const body = explanation
    .split('\n')
    .flatMap((paragraph) => wrap(paragraph, WIDTH - 8).map((line) => `        ${line}`));
  return [...head, ...body, ''].join('\n');
}

function wholeScreen(screen: UsageScreen): string {
  const gap = screen.gap ? '\n' : '';
  return `\n${screen.title}\n${screen.about}\n${gap}Commands:\n${screen.entries.map(entryText).join('\n')}\n`;
}

/**
 * The usage of a section of pcs, or of those of its commands that begin with `words`. Words that match nothing are
 * dropped from the end; an empty last word stands for "some command below".
 */
export function usageText(screens: UsageScreens, section: string | undefined, words: readonly string[] = []): string {
  const screen = section === undefined ? undefined : entryOf(screens, section);
  if (!screen) return MAIN;
  if (words.length === 0) return wholeScreen(screen);
  const wanted = [...words];
  const matching = () => screen.entries.filter(([synopsis]) => synopsis[0]?.startsWith(wanted.join(' ')));
  while (matching().length === 0) wanted.pop();
  const title = screen.title.replace('[commands]', wanted.join(' '));
  return `\n${title}\n${matching().map(entryText).join('\n')}\n`;
}
